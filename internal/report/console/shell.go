package console

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"whitewater/internal/base/shell"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/fault"
)

// Shell says how the user calls the tools in a shell, so that the page can show commands that work as they are.
type Shell struct {
	Node   string // the command that acts on a node, such as "bin/harness node"
	Load   string // "bin/harness load"
	Proxy  string // "bin/chaosproxy ctl"
	Client string // the system's own program, such as "bin/raftnode"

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

// node returns the command and the request that act on a node.
func (s Shell) node(a Action) Shown {
	return s.action(a, fmt.Sprintf("%s %s %s", s.Node, a.Do, a.Node))
}

// load returns the command and the request that start or stop the clients.
func (s Shell) load(a Action, word string) Shown {
	return s.action(a, s.Load+" "+word)
}

// client returns a command of the system's own program.
func (s Shell) client(arguments []string) string { return s.Client + " " + shell.Join(arguments...) }

// request returns the HTTP request of a system's action as a command.
func request(call system.Call) string {
	method, address, _ := strings.Cut(call.Send, " ")
	options := []string{"-L"}
	for _, name := range slices.Sorted(maps.Keys(call.Headers)) {
		options = append(options, "-H "+shell.Quote(name+": "+call.Headers[name]))
	}
	if method != http.MethodPost || call.Body == "" {
		options = append(options, "-X "+shell.Quote(method))
	}
	if call.Body != "" {
		options = append(options, "--data-raw "+shell.Quote(call.Body))
	}
	return curl("", address, options...)
}

// partition is the body of a request. It has only the fields that are needed.
type partition struct {
	Name      string     `json:"name"`
	Groups    [][]string `json:"groups"`
	Direction string     `json:"direction,omitempty"`
	OneWay    string     `json:"one_way,omitempty"`
}

func (s Shell) partition(p chaos.Partition) Shown {
	arguments := fmt.Sprintf("partition %s / %s", strings.Join(p.Groups[0], " "), strings.Join(p.Groups[1], " "))
	if p.OneWay != "" {
		arguments += " --one-way " + p.OneWay
	}
	return s.proxy(arguments+" --name "+p.Name, "/partitions", "-d "+quoted(partition{p.Name, p.Groups, p.Direction, p.OneWay}))
}

func (s Shell) fault(f fault.Fault, from, to string) Shown {
	fields, how := map[string]any{"name": f.Name, "type": f.Type}, fmt.Sprintf("--delay %.0fms", f.DelayMS)
	if f.Type == fault.Drop {
		fields["probability"], how = f.Probability, fmt.Sprintf("--probability %v", *f.Probability)
	} else {
		fields["delay_ms"] = f.DelayMS
	}
	body := map[string]any{"from": []string{from}, "to": []string{to}, "fault": fields}
	return s.proxy(fmt.Sprintf("fault add --from %s --to %s --type %s %s --name %s", from, to, f.Type, how, f.Name), "/faults", "-d "+quoted(body))
}

// latency returns the command and the request that add a latency toxic to a link's upstream direction.
func (s Shell) latency(link string, t chaos.Toxic) Shown {
	body := map[string]any{"name": t.Name, "type": t.Type, "stream": t.Stream, "attributes": t.Attributes}
	return s.proxy(fmt.Sprintf("toxic add %s -u -n %s -t %s -a latency=%d", shell.Quote(link), t.Name, t.Type, delayMS), "/proxies/"+url.PathEscape(link)+"/toxics", "-d "+quoted(body))
}

func (s Shell) reset() Shown { return s.proxy("reset", "/reset", "-X POST") }

// changes shows one command and one request for each change.
func (s Shell) changes(changes chaos.Changes) Shown {
	var all Shown
	for _, change := range changes {
		var one Shown
		switch c := change.(type) {
		case chaos.Partition:
			one = s.partition(c)
		case chaos.AddFault:
			one = s.fault(c.Fault, c.From[0], c.To[0])
		case chaos.AddToxic:
			one = s.latency(c.Link, c.Toxic)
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
