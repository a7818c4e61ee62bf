package kv

// FreesSpace reports whether an encoded command deletes a key or a session. Use it as protocol.Options.FreesSpace, so that a node with a
// full disk accepts deletes.
func FreesSpace(command []byte) bool {
	c, err := decodeCommand(command)
	return err == nil && (c.Op == OpDelete || c.Op == OpDeleteSession)
}
