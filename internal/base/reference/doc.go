// Package reference keeps the pages in docs/reference in step with the code. Only tests import it.
//
// A page has generated blocks, each between the lines <!-- generated: NAME --> and <!-- end -->. The text around them is edited in place.
// Tests named TestReference… build the blocks, and fail if a page differs. test/reference/doc.go has the command that rewrites the pages.
package reference
