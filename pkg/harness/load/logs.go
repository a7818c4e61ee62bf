package load

import "encoding/json"

// The operations on logs of messages, as in Kafka. Each key is a log, and each message in it has an offset. Offsets rise, and may have gaps.
const (
	Send Kind = "send" // appends the message Input, a number, to the log Key, and returns its offset
	// Poll reads some messages of each log, from the [Offsets] in Input on, and returns them as [Polled]. Unless it is a final read, it then
	// commits the last offset of each. If only that fails, Output has the messages all the same.
	Poll Kind = "poll"
	// Assign returns the committed [Offsets] of the logs that a client is about to poll. Input has these as [Offsets] of 0.
	Assign Kind = "assign"
)

// Offsets has an offset for each of some logs. Its text in an operation is JSON.
type Offsets map[string]int64

// Polled has pairs of an offset and a message for each of some logs. Its text in an operation is JSON.
type Polled map[string][][2]int64

// LogText returns a value as it stands in Input or Output.
func LogText[T Offsets | Polled](value T) string {
	text, _ := json.Marshal(value) // texts and numbers cannot fail
	return string(text)
}

// FromLogText undoes LogText. It returns no logs for any other text.
func FromLogText[T Offsets | Polled](text string) (value T) {
	if json.Unmarshal([]byte(text), &value) != nil {
		return nil
	}
	return value
}
