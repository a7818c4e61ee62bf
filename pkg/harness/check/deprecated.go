package check

// Deprecated: Use EventLog.
const Raftnode = EventLog
