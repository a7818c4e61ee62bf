// Package route leads the connections of drivers to the nodes. The clients of a run get their route with their context, so that network
// faults can hit them. The same driver also asks nodes for their status; those calls have no route, and no fault hits them.
package route
