package system

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"whitewater/examples"
)

// Each file of testdata/bad has exactly the mistakes that its comments `# want LINE:COLUMN: TEXT` list. Parse must report all of them.
func TestParse_FindsAllMistakesAtOnce(t *testing.T) {
	files, err := filepath.Glob("testdata/bad/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no files (%v)", err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			var want []string
			for line := range strings.Lines(string(text)) {
				if w, ok := strings.CutPrefix(line, "# want "); ok {
					want = append(want, "f:"+strings.TrimSpace(w))
				}
			}
			s, err := Parse("f", text)
			if err == nil {
				t.Fatalf("parsed: %+v", s)
			}
			got := strings.Split(err.Error(), "\n")
			for i, g := range got {
				if i >= len(want) || !strings.HasPrefix(g, want[i]) {
					t.Errorf("mistake %d: %s", i+1, g)
				}
			}
			if len(got) < len(want) {
				t.Errorf("not found: %q", want[len(got):])
			}
		})
	}
}

func TestParse_KnownBugs(t *testing.T) {
	files, err := filepath.Glob("../../found/*/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no files (%v)", err)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := Parse(file, text); err != nil {
			t.Error(err)
		}
	}
}

// testCluster has the nodes n1 to n3, of which the first two are the first members.
func testCluster(ports []string) Cluster {
	c := Cluster{
		ID: "c1", First: 2,
		Address: func(to, port string) string { return "to-" + to + "-" + port },
		Link:    func(from, to, port string) string { return from + "-" + to + "-" + port },
	}
	for _, name := range []string{"n1", "n2", "n3"} {
		listen := map[string]string{}
		for i, port := range ports {
			listen[port] = "127.0.0.1:" + name[1:] + "00" + string(rune('0'+i%10))
		}
		c.Nodes = append(c.Nodes, Place{Name: name, Dir: "/run/" + name, Listen: listen})
	}
	return c
}

const allPlaceholders = `
name: all
ports: [client, peer, vote]
peer: [peer, vote]
command: [x, "${name} ${number} ${host} ${cluster} $${name}", "${data}", "${listen.client} ${port.client} ${addr.client}", "${addr.peer} ${listen.peer} ${addr.vote}"]
first: ["${members}", "${others}"]
join: ["${links}"]
lists:
  members: {of: first, each: "${name}=${addr.peer}"}
  others: {of: others, each: "${dir}", join: " "}
  links: {each: "${name}=${link.vote}"}
env: {HOME: "${dir}"}
files: {a/b: "${number}"}
client: {driver: exec, url: "${listen.client}", command: [python3, "${here}/client.py"]}
`

func TestNode_ReplacesPlaceholders(t *testing.T) {
	s, err := Parse("/systems/all.yaml", []byte(allPlaceholders))
	if err != nil {
		t.Fatal(err)
	}
	n := s.Node(testCluster(s.Ports), 1, Choice{})
	want := []string{
		"n2 2 127.0.0.1 c1 ${name}", "/run/n2/data", "127.0.0.1:2000 2000 127.0.0.1:2000", "to-n2-peer 127.0.0.1:2001 to-n2-vote",
		"n1=to-n1-peer,n2=to-n2-peer", "/run/n1 /run/n3",
	}
	if diff := cmp.Diff(want, n.Args); n.Program != "x" || diff != "" {
		t.Errorf("program %s, arguments: %s", n.Program, diff)
	}
	if diff := cmp.Diff([]string{"HOME=/run/n2"}, n.Env); diff != "" || n.Files["a/b"] != "2" || n.URL != "127.0.0.1:2000" {
		t.Errorf("files %v, URL %s, environment: %s", n.Files, n.URL, diff)
	}
	joins := s.Node(testCluster(s.Ports), 2, Choice{Joins: true})
	if got, want := joins.Args[len(joins.Args)-1], "n1=n3-n1-vote,n2=n3-n2-vote,n3=127.0.0.1:3002"; got != want {
		t.Errorf("a node that joins has the links %s, want %s", got, want)
	}
	if got := s.Client.Command[1]; got != "/systems/client.py" {
		t.Errorf("client program %s", got)
	}
}

// A file that is accepted can be used.
func FuzzParse(f *testing.F) {
	bad, err := filepath.Glob("testdata/bad/*.yaml")
	if err != nil {
		f.Fatal(err)
	}
	for _, file := range bad {
		text, err := os.ReadFile(file)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(text)
	}
	for _, name := range []string{"etcd", "nats", "redis", "raftnode"} {
		text, err := examples.Files.ReadFile(name + ".yaml")
		if err != nil {
			f.Fatal(err)
		}
		f.Add(text)
	}
	f.Add([]byte(allPlaceholders))
	f.Fuzz(func(t *testing.T, text []byte) {
		s, err := Parse("f", text)
		if err != nil {
			if !strings.HasPrefix(err.Error(), "f:") {
				t.Errorf("an error without a line: %v", err)
			}
			return
		}
		cluster := testCluster(s.Ports)
		for i := range cluster.Nodes {
			n := s.Node(cluster, i, Choice{Joins: i == 2})
			if slices.Contains(n.Args, "") && !slices.Contains(s.Command, "") && len(s.Lists) == 0 && len(s.Join)+len(s.First) == 0 {
				t.Errorf("an argument became empty: %q", n.Args)
			}
		}
	})
}
