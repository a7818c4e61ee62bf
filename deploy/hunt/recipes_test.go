package hunt

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/campaignfolder"
)

// shortHunt lets a few runs begin. They still end by themselves.
const shortHunt = "1s"

// judged checks that a command ended with a verdict that does not accuse a sound system.
func judged(t *testing.T, words ...string) string {
	t.Helper()
	output, code := run(t, words...)
	if code != 0 && code != 2 {
		t.Fatalf("%q: exit code %d:\n%s", words, code, output)
	}
	return output
}

// Each address of the server is a machine with a home of its own.
const sshdConfig = `ListenAddress 127.0.0.1:2222
ListenAddress 127.0.0.2:2222
HostKey DIR/host
AuthorizedKeysFile DIR/user.pub
AuthenticationMethods publickey
StrictModes no
PidFile none
ForceCommand DIR/login
`

const sshConfig = `Port 2222
IdentityFile DIR/user
IdentitiesOnly yes
IdentityAgent none
UserKnownHostsFile DIR/known_hosts
StrictHostKeyChecking accept-new
BatchMode yes
LogLevel ERROR
`

func TestRecipe_SSH(t *testing.T) {
	if !isolated(t, "sshd", "ssh", "ssh-keygen", "parallel", "rsync") {
		return
	}
	recipe, _ := filepath.Abs("over-ssh")
	sshd, _ := exec.LookPath("sshd")
	dir := t.TempDir()
	if os.Getuid() == 0 { // sshd then needs /run/sshd; only this test sees the mount
		succeed(t, "sh", "-c", "mount -t tmpfs tmpfs /run && mkdir /run/sshd")
	}
	for _, key := range []string{"host", "user"} {
		succeed(t, "ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", dir+"/"+key)
	}
	write(t, dir+"/login", fmt.Sprintf("#!/bin/sh\nset -- $SSH_CONNECTION\nexport HOME=%s/$3 PATH=%s\nmkdir -p $HOME && cd && exec sh -c \"$SSH_ORIGINAL_COMMAND\"\n",
		dir, shell.Quote(os.Getenv("PATH"))), 0o755)
	serve(t, sshd, "-D", "-e", "-f", write(t, dir+"/sshd_config", strings.ReplaceAll(sshdConfig, "DIR", dir), 0o644))
	config := write(t, dir+"/ssh_config", strings.ReplaceAll(sshConfig, "DIR", dir), 0o644)
	await(t, "sshd", func() bool { return exec.Command("ssh", "-F", config, "127.0.0.1", "true").Run() == nil })
	t.Setenv("PARALLEL_SSH", "ssh -F "+config)
	t.Setenv("HOME", t.TempDir())
	t.Chdir(t.TempDir())

	// Nothing listens at the third address.
	write(t, "hosts", "\uFEFF# machines\r\n127.0.0.1\r\n\r\n127.0.0.2\r\n127.0.0.3\r\n", 0o644)
	const pattern = `it's {2} $x {}`
	output := judged(t, recipe, "hosts", "7", "raftnode", "--for", shortHunt, "--parallel", "1", "--known", pattern)
	t.Log(output)
	var shards []int
	for _, host := range []string{"127.0.0.1", "127.0.0.2"} {
		found, err := campaignfolder.Find(dir + "/" + host + "/hunt-7")
		if err != nil || len(found) != 1 {
			t.Fatalf("%d shards ran on %s: %v", len(found), host, err)
		}
		if again := found[0].Manifest.Again; !strings.Contains(again, shell.Quote("--known="+pattern)) {
			t.Errorf("the flags arrived as %s", again)
		}
		shards = append(shards, found[0].Manifest.Shard)
	}
	slices.Sort(shards)
	if summary := merged(t, "hunt-7", campaignfolder.NameShards(shards)); len(summary.Missing) != 1 {
		t.Errorf("missing: %v", summary.Missing)
	}
}

// TestRecipe_GitHub lints the workflow, and runs its own commands for two of four shards.
func TestRecipe_GitHub(t *testing.T) {
	need(t, "actionlint")
	succeed(t, "actionlint", "github.yml")
	text := read(t, "github.yml")
	if output, code := run(t, "actionlint", write(t, t.TempDir()+"/wrong.yml", strings.ReplaceAll(text, "matrix.shard", "matrix.part"), 0o644)); code != 1 {
		t.Errorf("actionlint accepts a wrong workflow: %s", output)
	}
	var workflow struct {
		Jobs map[string]struct{ Steps []struct{ ID, Run string } }
	}
	if err := yaml.Unmarshal([]byte(text), &workflow); err != nil {
		t.Fatal(err)
	}
	steps := map[string]string{}
	for _, job := range workflow.Jobs {
		for _, step := range job.Steps {
			steps[step.ID] = step.Run
		}
	}
	harness, _ := exec.LookPath("harness")
	t.Chdir(t.TempDir())
	succeed(t, "mkdir", ".whitewater")
	succeed(t, "ln", "-s", filepath.Dir(harness), ".whitewater/bin")
	for _, shard := range []string{"1", "3"} {
		succeed(t, "env", "SYSTEM=raftnode", "FOR="+shortHunt, "DEADLINE=10m", "SEED=12345678901", "SHARDS=4", "SHARD="+shard, "bash", "-ec", steps["hunt"]+"\n"+steps["pack"]+"\nrm -r shards")
	}
	t.Setenv("GITHUB_STEP_SUMMARY", "summary.md")
	if output, code := run(t, "bash", "-ec", steps["merge"]); code != 2 || !strings.Contains(output, "no runs of shards 2, 4 of 4") {
		t.Errorf("exit code %d:\n%s", code, output)
	}
	merged(t, "hunt", "shards 1, 3")
	if summary := read(t, "summary.md"); !strings.Contains(summary, "1 unknown") {
		t.Error(summary)
	}
}

func startKubernetes(t *testing.T) {
	dir, token := t.TempDir(), rand.Text()
	key := dir + "/accounts.key"
	succeed(t, "openssl", "ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", key)
	serve(t, "etcd", "--data-dir="+dir+"/etcd", "--listen-client-urls=http://127.0.0.1:12379", "--advertise-client-urls=http://127.0.0.1:12379",
		"--listen-peer-urls=http://127.0.0.1:12380")
	serve(t, "kube-apiserver", "--etcd-servers=http://127.0.0.1:12379", "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1",
		"--endpoint-reconciler-type=none", "--cert-dir="+dir, "--service-cluster-ip-range=10.0.0.0/24",
		"--token-auth-file="+write(t, dir+"/tokens", token+",test,1,system:masters\n", 0o600),
		"--service-account-issuer=https://localhost", "--service-account-key-file="+key, "--service-account-signing-key-file="+key)
	t.Setenv("HOME", dir)
	t.Setenv("KUBECONFIG", write(t, dir+"/config", `{"apiVersion": "v1", "kind": "Config", "current-context": "test",
		"clusters": [{"name": "test", "cluster": {"server": "https://127.0.0.1:6443", "certificate-authority": "apiserver.crt"}}],
		"users": [{"name": "test", "user": {"token": "`+token+`"}}],
		"contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}]}`, 0o600))
	await(t, "the API server", func() bool {
		_, err := os.Stat(dir + "/apiserver.key")
		return err == nil && exec.Command("kubectl", "get", "namespace", "default").Run() == nil
	})
}

// TestRecipe_Kubernetes gives the Job to a real API server. No pod runs: the test runs the stored command for the first and last index.
func TestRecipe_Kubernetes(t *testing.T) {
	if !isolated(t, "kube-apiserver", "kubectl", "etcd", "openssl") {
		return
	}
	var job struct {
		Spec struct {
			CompletionMode string
			Completions    int
			Template       struct {
				Spec struct {
					Containers []struct {
						Command []string
						Env     []struct{ Name, Value string }
					}
				}
			}
		}
	}
	accepted := t.Run("accepted", func(t *testing.T) {
		startKubernetes(t)
		wrong := write(t, t.TempDir()+"/wrong.yaml", strings.Replace(read(t, "kubernetes.yaml"), "completionMode: Indexed", "completionMode: NonIndexed", 1), 0o644)
		if output, _ := run(t, "kubectl", "create", "--dry-run=server", "--filename="+wrong); !strings.Contains(output, "requires indexed completion mode") {
			t.Errorf("a wrong Job: %s", output)
		}
		t.Log(succeed(t, "kubectl", "create", "--validate=strict", "--warnings-as-errors", "--filename=kubernetes.yaml"))
		if err := json.Unmarshal([]byte(succeed(t, "kubectl", "get", "job", "hunt", "--output=json")), &job); err != nil {
			t.Fatal(err)
		}
	})
	if !accepted || job.Spec.CompletionMode != "Indexed" {
		t.Fatalf("the stored Job: %+v", job)
	}
	container := job.Spec.Template.Spec.Containers[0]
	for _, variable := range container.Env {
		t.Setenv(variable.Name, variable.Value)
	}
	t.Setenv("SYSTEM", "raftnode")
	t.Setenv("FOR", shortHunt)
	t.Chdir(t.TempDir())
	for _, index := range []int{0, job.Spec.Completions - 1} {
		t.Setenv("JOB_COMPLETION_INDEX", strconv.Itoa(index))
		judged(t, container.Command...)
	}
	judged(t, "harness", "merge", "hunt-1", "--out", "hunt-1")
	if summary := merged(t, "hunt-1", fmt.Sprint("shards 1, ", job.Spec.Completions)); len(summary.Missing) != job.Spec.Completions-2 {
		t.Errorf("SHARDS differs from completions: %v are missing", summary.Missing)
	}
}
