package fault

import (
	"slices"

	"whitewater/pkg/chaos/match"
)

// The presets.
const (
	LabUnreliable     = "lab-unreliable"
	LabLongReordering = "lab-long-reordering"
	WAN               = "wan"
	Satellite         = "satellite"
	FlakyWiFi         = "flaky-wifi"
)

// Presets returns the named lists of faults that are added and removed together.
//
// TCP retransmits a lost packet, so the message arrives late. The presets for wide area networks therefore model packet loss as an extra
// delay. Only FlakyWiFi uses Drop, for messages that are sent while a device is out of range.
func Presets() map[string][]Fault {
	all := map[string][]Fault{
		// The unreliable network of MIT's Raft lab. It loses 10 % of requests and 10 % of responses, so 81 % of calls succeed. When a
		// message is lost, the RPC client gets an error at once.
		LabUnreliable: {
			{Name: "request-delay", Type: Delay, DelayMS: 13, JitterMS: 13},
			{Name: "request-loss", Type: Error, Probability: new(0.1)},
			{Name: "reply-loss", Type: Error, Kind: match.Response, Probability: new(0.1)},
		},
		// The lab's long reordering: two responses of three wait 200 to 2,199 ms, 700 on average.
		LabLongReordering: {
			{Name: "reply-delay", Type: Delay, Kind: match.Response, Probability: new(2.0 / 3), DelayMS: 200, JitterMS: 1999, Distribution: Nested},
		},
		// Between continents: round trips of 83 ms on average; one message in 500 is sent again.
		WAN: slices.Concat(
			bothWays("delay", Fault{Type: Delay, DelayMS: 40, JitterMS: 3, Distribution: Pareto}),
			bothWays("retransmission", Fault{Type: Delay, Probability: new(0.002), DelayMS: 200, JitterMS: 100, Distribution: Exponential}),
		),
		// Over a geostationary satellite: round trips of 540 ms; one message in 100 is sent again.
		Satellite: slices.Concat(
			bothWays("delay", Fault{Type: Delay, DelayMS: 270, JitterMS: 10, Distribution: Normal}),
			bothWays("retransmission", Fault{Type: Delay, Probability: new(0.01), DelayMS: 800, JitterMS: 300, Distribution: Exponential}),
		),
		// Round trips of 10 ms on average; one message in 20 waits 50 ms and more, one in 50 is lost.
		FlakyWiFi: slices.Concat(
			bothWays("delay", Fault{Type: Delay, DelayMS: 1, JitterMS: 4, Distribution: Exponential}),
			bothWays("stall", Fault{Type: Delay, Probability: new(0.05), DelayMS: 50, JitterMS: 100, Distribution: Pareto}),
			bothWays("loss", Fault{Type: Drop, Probability: new(0.02)}),
		),
	}
	for preset, faults := range all {
		for i := range faults {
			faults[i].Name = preset + "-" + faults[i].Name
			faults[i] = faults[i].WithDefaults()
		}
	}
	return all
}

// bothWays returns f for requests and for responses.
func bothWays(name string, f Fault) []Fault {
	request, reply := f, f
	request.Name, reply.Name, reply.Kind = "request-"+name, "reply-"+name, match.Response
	return []Fault{request, reply}
}
