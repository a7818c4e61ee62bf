// Package tabulate has what the benchmarks share to report their results: the median, and tables in Markdown.
package tabulate
