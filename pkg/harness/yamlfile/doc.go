// Package yamlfile reads YAML files, and reports all their mistakes.
//
// A new user does not need it. It keeps the names of earlier releases, as aliases of [whitewater/internal/base/yamlfile].
package yamlfile
