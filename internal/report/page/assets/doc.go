// Package assets holds the scripts of the report, from which the generator makes the bundle. Programs must not import it: the bundle is
// all that the report needs.
package assets
