package sim

// Deprecated: Use [KeyExisted].
const NotFound = KeyExisted
