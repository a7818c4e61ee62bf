package parsertest

import (
	"testing"

	"whitewater/internal/network/request"
)

// WantNoForeign checks that a protocol does not begin with the first bytes of protocols that have no parser.
func WantNoForeign(t *testing.T, p request.Protocol) {
	t.Helper()
	for name, first := range map[string]string{
		"Kafka's versions":    "\x00\x00\x00\x0f\x00\x12\x00\x00\x00\x00\x00\x01\x00\x05shop1",
		"Kafka's metadata 0":  "\x00\x00\x00\x13\x00\x03\x00\x00\x00\x00\x00\x01\x00\x05shop1\x00\x00\x00\x00",
		"Kafka's metadata 1":  "\x00\x00\x00\x13\x00\x03\x00\x01\x00\x00\x00\x00\x00\x05shop1\xff\xff\xff\xff",
		"a part of that":      "\x00\x00\x00\x40\x00\x03\x00\x09\x00\x00\x00\x02\x00\x05shop1",
		"MongoDB":             "\x3a\x00\x00\x00\x0a\x31\x00\x00\x00\x00\x00\x00\xd4\x07\x00\x00\x00\x00\x00\x00admin.$cmd\x00",
		"Cassandra":           "\x04\x00\x00\x00\x05\x00\x00\x00\x00",
		"ZooKeeper":           "\x00\x00\x00\x2d\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x75\x30",
		"TLS":                 "\x16\x03\x01\x02\x00\x01\x00\x01\xfc\x03\x03",
		"memcached's text":    "get order:17\r\n",
		"memcached's binary":  "\x80\x0b\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00",
		"NATS":                `INFO {"server_id":"a","version":"2.10.0"}` + "\r\n",
		"SMTP":                "220 mail ESMTP\r\n",
		"a size and protobuf": "\x00\x00\x00\x00\x0a\x31type.example/shop.Order",
	} {
		if p.Begins([]byte(first), true) || p.Begins([]byte(first), false) {
			t.Errorf("%s is taken for %s", name, p.Name())
		}
	}
}
