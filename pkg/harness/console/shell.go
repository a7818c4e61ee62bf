package console

import (
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"whitewater/internal/shell"
	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/fault"
)

// Shell says how the user calls the tools in a shell, so that the page can show commands that work as they are.
type Shell struct {
	Node   string // the command that acts on a node, such as "bin/harness node"
	Load   string // "bin/harness load"
	Proxy  string // "bin/chaosproxy ctl"
	Client string // "bin/raftnode"

	URL, TokenFile           string // address and token file of the console's API
	ProxyURL, ProxyTokenFile string // the same for the proxy's API; ProxyTokenFile is "" if it needs no token
}

// and returns the commands and requests of s, followed by those of next.
func (s Shown) and(next Shown) Shown {
	return Shown{slices.Concat(s.Commands, next.Commands), slices.Concat(s.Calls, next.Calls)}
}

// action returns the curl call for an action, together with the given equivalent commands.
func (s Shell) action(a Action, commands ...string) Shown {
	return Shown{commands, []string{curl(s.TokenFile, s.URL+"/api/actions", "-d "+quoted(a))}}
}

// node returns the command and the request that act on a node's process.
func (s Shell) node(a Action) Shown {
	return s.action(a, fmt.Sprintf("%s %s %s", s.Node, a.Do, a.Node))
}

// load returns the command and the request that start or stop the clients.
func (s Shell) load(a Action, word string) Shown {
	return s.action(a, s.Load+" "+word)
}

func (s Shell) member(nodeURL, body string, a Action) Shown {
	return Shown{
		[]string{fmt.Sprintf("%s members --%s %s --url %s", s.Client, a.Do, a.Node, strings.TrimPrefix(nodeURL, "http://"))},
		[]string{curl("", nodeURL+"/v1/members", "-L", "-d "+shell.Quote(body))},
	}
}

func (s Shell) snapshot(nodeURL string) Shown {
	return Shown{
		[]string{fmt.Sprintf("%s snapshot --url %s", s.Client, strings.TrimPrefix(nodeURL, "http://"))},
		[]string{curl("", nodeURL+"/v1/snapshot", "-X POST")},
	}
}

func (s Shell) transfer(nodeURL, to string) Shown {
	return Shown{
		[]string{fmt.Sprintf("%s transfer %s --url %s", s.Client, to, strings.TrimPrefix(nodeURL, "http://"))},
		[]string{curl("", nodeURL+"/v1/leader/transfer", "-L", "-d "+quoted(map[string]string{"to": to}))},
	}
}

// partition is the body of a request. It has only the fields that are needed.
type partition struct {
	Name      string     `json:"name"`
	Groups    [][]string `json:"groups"`
	Direction string     `json:"direction,omitempty"`
	OneWay    string     `json:"one_way,omitempty"`
}

func (s Shell) isolate(node string, others []string) Shown {
	p := partition{Name: node + "-alone", Groups: [][]string{{node}, others}}
	return s.proxy(fmt.Sprintf("partition %s / %s --name %s", node, strings.Join(others, " "), p.Name), "/partitions", "-d "+quoted(p))
}

func (s Shell) cut(name string, a Action) Shown {
	p := partition{name, [][]string{{a.From}, {a.To}}, chaos.DirectionOneWay, chaos.OneWayPackets}
	return s.proxy(fmt.Sprintf("partition %s / %s --one-way packets --name %s", a.From, a.To, name), "/partitions", "-d "+quoted(p))
}

func (s Shell) fault(f fault.Fault, a Action) Shown {
	fields, how := map[string]any{"name": f.Name, "type": f.Type}, fmt.Sprintf("--delay %.0fms", f.DelayMS)
	if f.Type == fault.Drop {
		fields["probability"], how = f.Probability, fmt.Sprintf("--probability %v", *f.Probability)
	} else {
		fields["delay_ms"] = f.DelayMS
	}
	body := map[string]any{"from": []string{a.From}, "to": []string{a.To}, "fault": fields}
	return s.proxy(fmt.Sprintf("fault add --from %s --to %s --type %s %s --name %s", a.From, a.To, f.Type, how, f.Name), "/faults", "-d "+quoted(body))
}

// latency returns the command and the request that add a latency toxic to a link's upstream direction.
func (s Shell) latency(link string, t chaos.Toxic) Shown {
	body := map[string]any{"name": t.Name, "type": t.Type, "stream": t.Stream, "attributes": t.Attributes}
	return s.proxy(fmt.Sprintf("toxic add %s -u -n %s -t %s -a latency=%d", shell.Quote(link), t.Name, t.Type, delayMS), "/proxies/"+url.PathEscape(link)+"/toxics", "-d "+quoted(body))
}

func (s Shell) reset() Shown { return s.proxy("reset", "/reset", "-X POST") }

// heal shows one command and one request for each change.
func (s Shell) heal(changes chaos.Changes) Shown {
	var all Shown
	for _, change := range changes {
		var one Shown
		switch c := change.(type) {
		case chaos.Heal:
			one = s.proxy("heal "+shell.Quote(c.Name), "/partitions/"+url.PathEscape(c.Name), "-X DELETE")
		case chaos.RemoveFault:
			one = s.proxy("fault remove "+shell.Quote(c.Name), "/faults/"+url.PathEscape(c.Name), "-X DELETE")
		case chaos.RemoveToxic:
			one = s.proxy("toxic remove -n "+shell.Quote(c.Name)+" "+shell.Quote(c.Link), "/proxies/"+url.PathEscape(c.Link)+"/toxics/"+url.PathEscape(c.Name), "-X DELETE")
		}
		all = all.and(one)
	}
	return all
}

// proxy returns a command of chaosproxy ctl and the request that it sends.
func (s Shell) proxy(arguments, path string, options ...string) Shown {
	command := s.Proxy
	if s.ProxyTokenFile != "" {
		command += " --token-file " + shell.Quote(s.ProxyTokenFile)
	}
	return Shown{[]string{command + " " + arguments}, []string{curl(s.ProxyTokenFile, s.ProxyURL+path, options...)}}
}

func curl(tokenFile, address string, options ...string) string {
	words := []string{"curl"}
	if tokenFile != "" {
		words = append(words, fmt.Sprintf(`-H "Authorization: Bearer $(cat %s)"`, shell.Quote(tokenFile)))
	}
	return strings.Join(append(append(words, options...), shell.Quote(address)), " ")
}

// quoted returns a value as JSON, in quotes for a shell.
func quoted(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		panic(fmt.Sprintf("encode %T: %v", v, err)) // only strings and numbers
	}
	return shell.Quote(string(text))
}
