// Package sdkfile says where a node's assertion SDK writes. The reader of assertions looks there, and the disk model leaves these files alone.
package sdkfile
