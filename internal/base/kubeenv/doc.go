// Package kubeenv recognizes the environment variables that Kubernetes gives a pod for each service in its namespace. If a service is
// named after a program, they look like settings of that program.
package kubeenv
