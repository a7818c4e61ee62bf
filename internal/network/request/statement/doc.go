// Package statement names statements of SQL by their verb and their table, as in INSERT INTO orders. It needs only the beginning of a
// text, and knows no grammar, so it serves every dialect.
package statement
