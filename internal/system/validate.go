package system

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/workload"
)

var (
	systemName = regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)
	partName   = regexp.MustCompile(`^[a-z][a-z0-9_]*$`)
)

func (s *System) validate(v yamlfile.Value) {
	if !systemName.MatchString(s.Name) {
		v.At("name").Wrong("%q: use lower-case words joined by dashes, such as my-store", s.Name)
	}
	s.completeServices(v)
	validateNames(s, v.At("names"))
	validateContainers(s, v)
	if len(s.Command) == 0 && !s.Roles.areServices() && len(s.withoutImages()) > 0 {
		v.At("command").Wrong("missing: write the program and its arguments, such as [my-store, --port, \"${port.client}\"]")
	}
	if time.Duration(s.LongestTimeout) > MostLongestTimeout {
		v.At("longest_timeout").Wrong("write at most %v", MostLongestTimeout)
	}
	for i, fault := range s.Survives {
		yamlfile.OneOf(v.At("survives", i), "fault", fault, []string{survivesDamage, survivesFailedSync, survivesLongJumps})
	}
	if err := workload.CheckPromises(s.Promises); err != nil {
		v.At("promises").Wrong("%v", err)
	}
	if _, _, err := s.Output.Patterns(); err != nil {
		v.At("output").Wrong("%v", err)
	}
	validateStopSignal(v.At("stop_signal"), s.StopSignal)
	s.validatePorts(v)
	s.validateMachines(v)
	validateTexts(s, v)
	validateReady(s, v.At("ready"), s.Ready)
	validatePath(s, v.At("path"))
	validateInit(s, v.At("init"), s.Init)
	validateRoles(s, v)
	validateGroups(s, v)
	validateHealthy(s, v.At("healthy"))
	validateProcesses(s, v.At("processes"), s.Processes, s.Ports)
	validateCalls(s, v.At("setup"), "setup", s.Setup)
	validatePrometheus(s, v)
	validateActions(s, v.At("actions"))
	validateSettings(s, v.At("vary"))
	v.At("up", "spares").Between(s.Up.Spares, 0, max(0, maxNodes-s.Nodes))
	for name, port := range s.Up.Ports {
		yamlfile.OneOf(v.At("up", "ports", name), "port", name, s.Ports)
		v.At("up", "ports", name).Between(port, 1, 1<<16-maxNodes)
	}
	resolveTLS(s, v.At("client", "tls"))
	validateLoad(s, v)
	validateStatus(s, v.At("status"), s.Status)
}

func validateStopSignal(v yamlfile.Value, name string) {
	if name != "" {
		yamlfile.OneOf(v, "signal", name, []string{"SIGTERM", "SIGINT", "SIGQUIT", "SIGHUP", "SIGUSR1", "SIGUSR2", "SIGWINCH", "SIGKILL"})
	}
}

func validateStatus(s *System, v yamlfile.Value, pages []Status) {
	known := s.placeholders(false)
	for i, st := range pages {
		st.validate(v.At(i), known)
		validateQuestion(s, v.At(i), st.Run, st.Ask, st.URL, known)
		v.At(i, "body").Placeholders(st.Body, known)
	}
}

func validatePortNames(v yamlfile.Value, ports []string) {
	for i, port := range ports {
		if !partName.MatchString(port) || slices.Contains(ports[:i], port) {
			v.At(i).Wrong("%q: use a unique lower-case name, such as client", port)
		}
	}
}

func (s *System) validatePorts(v yamlfile.Value) {
	if len(s.Ports) == 0 && !s.Roles.areServices() {
		v.At("ports").Wrong("missing: name the ports that a node listens on, such as [client, peer]")
	}
	validatePortNames(v.At("ports"), s.Ports)
	for i, port := range s.Peer {
		yamlfile.OneOf(v.At("peer"), "port", port, s.allPorts())
		if slices.Contains(s.Peer[:i], port) {
			v.At("peer").Wrong("%q appears twice: remove one", port)
		}
	}
	if s.Redirect && len(s.Peer) == 0 {
		v.At("redirect").Wrong("needs peer: name the ports on which nodes call each other")
	}
	if s.Protocol != "" {
		yamlfile.OneOf(v.At("protocol"), "protocol", s.Protocol, []string{"msgpack-rpc"})
		if len(s.Peer) != 1 {
			v.At("protocol").Wrong("needs exactly one port as peer, not %d", len(s.Peer))
		}
	}
	if h := s.Heartbeat; h != (Heartbeat{}) && (h.Method == "" || h.Empty == "" || s.Protocol == "") {
		v.At("heartbeat").Wrong("needs method, empty and protocol: %v", h)
	}
}

// validateTexts checks the placeholders in every text.
func validateTexts(s *System, v yamlfile.Value) {
	known := s.placeholders(false)
	validateWords(s, v.At("command"), s.Command)
	validateWords(s, v.At("first"), s.First)
	validateWords(s, v.At("join"), s.Join)
	for i, word := range s.Snapshots {
		v.At("snapshots", i).Placeholders(word, append(known, valueEntries))
	}
	for i, word := range s.Events.Args {
		v.At("events", "args", i).Placeholders(word, known)
	}
	validateEnv(s, v.At("env"), s.Env)
	validateFiles(s, v.At("files"), s.Files)
	validateFiles(s, v.At("files_once"), s.FilesOnce)
	for name, list := range s.Lists {
		at := v.At("lists", name)
		if !partName.MatchString(name) || name != valueRole && name != valueSize && slices.Contains(s.placeholders(true), name) {
			at.Wrong("%q: use another name, in lower case", name)
		}
		if list.Of != "" {
			yamlfile.OneOf(at.At("of"), "set of nodes", list.Of, append([]string{ofAll, ofFirst, ofMembers, ofOthers, ofAdded, ofRemoved}, s.Roles.Names()...))
		}
		at.At("each").Placeholders(list.Each, s.placeholders(true))
	}
	v.At("up", "ready").Placeholders(s.Up.Ready, known)
	v.At("client", "url").Placeholders(s.Client.URL, known)
	if s.Client.FollowLeader && !s.ShowsLeader() {
		v.At("client", "follow_leader").Unresolved("needs to know the leader: add status with leader, or fixed_leader")
	}
	for i, word := range s.Client.Command {
		v.At("client", "command", i).Placeholders(word, []string{valueHere})
	}
	v.At("metrics").Placeholders(s.Metrics, known)
	v.At("events", "file").Placeholders(s.Events.File, known)
	v.At("receiving").Placeholders(s.Receiving, known)
	v.At("applied").Placeholders(s.Applied, known)
	v.At("messages").Placeholders(s.Messages, known)
	if s.Mutant != nil {
		v.At("mutant", "flag").Placeholders(s.Mutant.Flag, append(known, valueMutant))
	}
}

func validateWords(s *System, v yamlfile.Value, words []string) {
	for i, word := range words {
		s.validateText(v.At(i), word)
	}
}

func validateEnv(s *System, v yamlfile.Value, env map[string]string) {
	for name, text := range env {
		s.validateText(v.At(name), text)
	}
}

func validateFiles(s *System, v yamlfile.Value, files map[string]string) {
	for name, text := range files {
		if !filepath.IsLocal(name) {
			v.At(name).Wrong("%q: must be a path within the node's folder", name)
		}
		v.At(name).Placeholders(text, s.placeholders(false))
	}
}

// resolveTLS makes the paths under client.tls absolute, so that the files can be checked.
func resolveTLS(s *System, v yamlfile.Value) {
	t := s.Client.TLS
	if t == nil {
		return
	}
	for key, path := range map[string]*string{"ca": &t.CA, "cert": &t.Cert, "key": &t.Key} {
		v.At(key).Placeholders(*path, []string{valueHere})
		if *path = s.Here(*path); *path != "" && !filepath.IsAbs(*path) {
			*path = filepath.Join(s.folder, *path)
		}
	}
	if strings.Contains(t.ServerName, "${") {
		v.At("server_name").Wrong("is the same for all nodes: write a name without placeholders, or remove it")
	}
}

func (st Status) validate(v yamlfile.Value, known []string) {
	switch {
	case st.Run != nil && st.Ask+st.URL+st.Body != "":
		v.Wrong("run stands alone: remove ask, url and body")
	case st.Ask != "" && st.Body != "":
		v.At("body").Wrong("only a page has a body: remove it, or ask")
	case st.Run == nil && st.Ask == "" && !strings.HasPrefix(st.URL, "http"):
		v.At("url").Wrong("%q: must be a URL, such as http://${listen.client}/status", st.URL)
	}
	for key, text := range map[string]string{"leader": st.Leader, "term": st.Term, "commit": st.Commit, "group": st.Group} {
		validateExpression(v.At(key), text, known, true)
	}
}
