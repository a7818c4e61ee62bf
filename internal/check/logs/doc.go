// Package logs judges logs of messages with offsets, as Kafka has them. A poll may be old, and offsets may have gaps.
package logs
