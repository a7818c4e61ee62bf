// Package methodname explains why the method of a message fault has matched nothing. The harness and chaosproxy ctl use the same words.
package methodname
