// Package brief keeps texts, numbers and lists short enough for a terminal or a page.
package brief
