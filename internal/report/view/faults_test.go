package view

import (
	"strings"
	"testing"

	"whitewater/internal/check"
)

func TestHappened_NamesClients(t *testing.T) {
	call, reply := [2]string{"clients", "n1"}, [2]string{"n1", "clients"}
	for want, f := range map[string]check.Fault{
		"The clients were cut off from n1.":                     {Kind: check.FaultPartition, Links: [][2]string{call, reply}},
		"The replies of n1 to the clients were lost.":           {Kind: check.FaultPartition, Links: [][2]string{reply}},
		"The network between the clients and n1 was disturbed.": {Kind: "toxic", Links: [][2]string{call}},
		"N1 was cut off from n2.":                               {Kind: check.FaultPartition, Links: [][2]string{call, reply, {"n1", "n2"}, {"n2", "n1"}}},
	} {
		if got, _ := Happened(f, []string{"n1", "n2"}); !strings.EqualFold(got, want) {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestHappened_SaysHowTheNetworkWasDisturbed(t *testing.T) {
	for want, links := range map[string][][2]string{
		"The network was disturbed by a delay.":                            {{"n1", "n2"}, {"n2", "n3"}, {"n3", "n1"}},
		"The network was disturbed by a delay on links of n2.":             {{"n1", "n2"}, {"n2", "n3"}},
		"The network was disturbed by a delay between n1 and n2.":          {{"n1", "n2"}},
		"The network between the clients and n1 was disturbed by a delay.": {{"clients", "n1"}},
	} {
		began, ended := Happened(check.Fault{Kind: "toxic", How: "a delay", Links: links}, []string{"n1", "n2", "n3"})
		if began != want || strings.Contains(ended, "delay") {
			t.Errorf("%q and %q, want %q and an end without the delay", began, ended, want)
		}
	}
}
