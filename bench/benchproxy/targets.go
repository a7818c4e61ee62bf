package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/socket"
	"whitewater/pkg/chaos/toxic"
)

// The targets of the load.
const (
	direct          = "direct"
	plainCopy       = "Go io.Copy"
	toxiproxy       = "Toxiproxy 2.12.0"
	chaosproxy      = "chaosproxy"
	toxiproxyToxic  = toxiproxy + ", latency 0 ms"
	chaosproxyToxic = chaosproxy + ", latency 0 ms"
	chaosproxyRPC   = chaosproxy + ", msgpack-rpc"
)

const toxiproxyPackage = "github.com/Shopify/toxiproxy/v2/cmd/server@v2.12.0"

// target is a way to the upstream.
type target struct {
	name    string
	addr    string
	process *os.Process   // of the proxy; nil: there is none
	api     *chaos.Client // of the proxy; nil: it has none
}

// lab is the upstream and all proxies.
type lab struct {
	upstream string
	targets  map[string]*target
	running  []*exec.Cmd
}

// start starts the upstream and all proxies. The end of ctx kills them.
func (l *lab) start(ctx context.Context, chaosproxyPath string) (err error) {
	dir, err := os.MkdirTemp("", "benchproxy")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	build := exec.CommandContext(ctx, "go", "install", toxiproxyPackage)
	build.Dir, build.Env = dir, append(os.Environ(), "GOBIN="+dir)
	if out, err := build.CombinedOutput(); err != nil {
		return fmt.Errorf("go install %s: %w\n%s", toxiproxyPackage, err, out)
	}
	if l.upstream, err = startUpstream(); err != nil {
		return err
	}
	l.targets = map[string]*target{direct: {name: direct, addr: l.upstream}}
	return errors.Join(
		l.startProxy(ctx, plainCopy, os.Args[0], copyRole, l.upstream),
		l.startProxy(ctx, toxiproxy, filepath.Join(dir, "server")),
		l.startProxy(ctx, chaosproxy, chaosproxyPath),
	)
}

// startProxy starts a proxy. Those with a control API get their links.
func (l *lab) startProxy(ctx context.Context, name, path string, args ...string) error {
	port, err := socket.Reserve()
	if err != nil {
		return err
	}
	defer port.Close() // by then the proxy listens
	addr := port.Addr()
	cmd := exec.CommandContext(ctx, path, append(args, "--host", "127.0.0.1", "--port", fmt.Sprint(addr.Port))...)
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("%w (make build builds chaosproxy)", err)
	}
	l.running = append(l.running, cmd)
	for deadline := time.Now().Add(10 * time.Second); ; time.Sleep(10 * time.Millisecond) {
		c, err := net.DialTCP("tcp", nil, addr)
		if err == nil {
			_ = c.Close()
			break
		}
		if time.Now().After(deadline) {
			return fmt.Errorf("10 s after its start, %s does not listen: %w", cmd, err)
		}
	}
	t := target{name: name, addr: addr.String(), process: cmd.Process}
	if name == plainCopy {
		l.targets[name] = &t
		return nil
	}
	t.api = chaos.NewClient("http://" + t.addr)
	defer t.api.Close() // an idle connection would count as memory
	err = errors.Join(l.link(ctx, t, name, ""), l.link(ctx, t, name+", latency 0 ms", ""))
	if name == chaosproxy {
		err = errors.Join(err, l.link(ctx, t, chaosproxyRPC, chaos.ProtocolMsgpackRPC))
	}
	return err
}

// link creates a link, which becomes a target with its name. Toxiproxy has the same API. With the latency toxics all bytes pass through
// the proxy's memory.
func (l *lab) link(ctx context.Context, t target, name, protocol string) error {
	made, err := chaos.Do(ctx, t.api, chaos.Create{Name: name, Listen: "127.0.0.1:0", Upstream: l.upstream, Protocol: protocol, Enabled: true})
	if err != nil {
		return err
	}
	t.name, t.addr = name, made.Listen
	l.targets[name] = &t
	if name != toxiproxyToxic && name != chaosproxyToxic {
		return nil
	}
	for _, stream := range []string{"upstream", "downstream"} {
		latency := chaos.Toxic{Type: toxic.Latency, Stream: stream, Toxicity: new(float32(1)), Attributes: json.RawMessage(`{"latency":0}`)}
		if _, err := chaos.Do(ctx, t.api, chaos.AddToxic{Link: name, Toxic: latency}); err != nil {
			return err
		}
	}
	return nil
}
