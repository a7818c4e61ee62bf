package scenario

// CurrentName returns today's name of a scenario or a planted bug that an earlier release knew under another name. It returns other names
// unchanged.
func CurrentName(name string) string {
	switch name {
	case "stranger-counts":
		return "lost-disk-counts"
	case "transfer-in-vain":
		return "transfer-unreachable"
	}
	return name
}
