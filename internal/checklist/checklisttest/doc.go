// Package checklisttest gives tests the requests of a shop, without any process.
package checklisttest
