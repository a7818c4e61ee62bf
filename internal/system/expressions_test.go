package system

import (
	"strings"
	"testing"
)

const plainStore = `
name: store
ports: [client]
command: [store]
`

func TestNode_PlaceholdersInExpressions(t *testing.T) {
	s, err := Parse("store.yaml", []byte(plainStore+`
client: {driver: etcd, url: "http://${listen.client}"}
ready: {output: "^serving ${listen.client}$"}
status:
  - {run: [state], leader: 'leader == "${name}"', term: "nodes.${name}.term", commit: "commits[${number} - 1]"}
`))
	if err != nil {
		t.Fatal(err)
	}
	n := s.Node(Cluster{Nodes: []Place{{Name: "n1", Listen: map[string]string{"client": "127.0.0.1:7"}}}}, 0, Choice{})
	if st := n.Status[0]; st.Leader != `leader == "n1"` || st.Term != "nodes.n1.term" || st.Commit != "commits[1 - 1]" {
		t.Errorf("status %+v", st)
	}
	if want := `^serving 127\.0\.0\.1:7$`; n.Ready.Output != want {
		t.Errorf("ready.output is %s, want %s", n.Ready.Output, want)
	}
}

func TestParse_WrongExpressionsAndTLS(t *testing.T) {
	for rest, want := range map[string]string{
		"}\nstatus: [{run: [state], leader: 'leader == \"${nmae}\"'}]": "unknown placeholder ${nmae}",
		", tls: {cert: a.crt, key: a.key}}":                            "missing: name the file of the authority",
		", tls: {ca: ca.crt, cert: a.crt}}":                            "cert and key belong together",
		", tls: {ca: '${here}/none.crt'}}":                             "none.crt: no such file",
		", tls: {ca: doc.go}}":                                         "has no certificate in PEM format",
	} {
		_, err := Parse("store.yaml", []byte(plainStore+"client: {driver: etcd, url: 'https://${listen.client}'"+rest))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", rest, err, want)
		}
	}
}
