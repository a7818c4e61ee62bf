// Package compose reads a compose file as a system.
//
// compose-go resolves variables, profiles, include and extends. Each service then becomes a role, the keys under x-whitewater are laid
// over the result, and package system checks it as it checks any system file. keys.go lists what is honoured: every other key is refused
// or warned of by name.
package compose
