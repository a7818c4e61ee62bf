package runfolder

// NeedError says that a plan with disk faults has no result, because the nodes do not work without a call that disk faults exclude.
type NeedError struct {
	System string
	Calls  string // such as io_uring_setup
}

func (e *NeedError) Error() string {
	return e.System + " needs " + e.Calls + ", which the harness refuses while it watches the disks, so disk faults and power losses are left out"
}
