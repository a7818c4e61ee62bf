package amqp_test

import (
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"whitewater/internal/driver/drivertest"
	"whitewater/internal/network/request/parsertest"
)

func portOf(address string) string {
	_, port, _ := net.SplitHostPort(address)
	return port
}

// startRabbitMQ starts an epmd first. The broker would otherwise start one that outlives the test.
func startRabbitMQ(t *testing.T) (address string) {
	const program = "/usr/lib/rabbitmq/bin/rabbitmq-server" // the script in /usr/sbin changes the user
	drivertest.Needs(t, program, "apt-get install rabbitmq-server")
	epmd, _ := drivertest.StartServer(t, "epmd running", "erlang-base", "epmd", func(port string) []string {
		return []string{"-d", "-address", "127.0.0.1", "-port", port}
	})
	dir := t.TempDir()
	address, _ = drivertest.StartServer(t, "Server startup complete", "coreutils", "env", func(port string) []string {
		config := "listeners.tcp.default = 127.0.0.1:" + port + "\ndistribution.listener.interface = 127.0.0.1\n"
		if err := os.WriteFile(filepath.Join(dir, "rabbitmq.conf"), []byte(config), 0o600); err != nil {
			t.Fatal(err)
		}
		return []string{
			"--chdir", dir, "HOME=" + dir, "ERL_EPMD_ADDRESS=127.0.0.1", "ERL_EPMD_PORT=" + portOf(epmd), "RABBITMQ_DIST_PORT=" + freePort(t),
			"RABBITMQ_NODENAME=rabbit@localhost", "RABBITMQ_CONF_ENV_FILE=" + dir + "/none", "RABBITMQ_CONFIG_FILE=" + dir + "/rabbitmq.conf",
			"RABBITMQ_ADVANCED_CONFIG_FILE=" + dir + "/none.config", "RABBITMQ_ENABLED_PLUGINS_FILE=" + dir + "/plugins",
			"RABBITMQ_MNESIA_BASE=" + dir, "RABBITMQ_LOG_BASE=" + dir, "RABBITMQ_LOGS=-",
			"RABBITMQ_ALLOW_INPUT=true", // the script then becomes the server
			"RABBITMQ_SERVER_ERL_ARGS=+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none -noinput", program,
		}
	})
	return address
}

func freePort(t *testing.T) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	return portOf(listener.Addr().String())
}

const worker = `
import contextlib, pika, sys
link = pika.BlockingConnection(pika.ConnectionParameters("127.0.0.1", int(sys.argv[1])))
channel = link.channel()
channel.queue_declare("jobs")
channel.basic_get("jobs")
channel.confirm_delivery()
channel.basic_publish("", "jobs", "job-100001" * 30000)
job, _, _ = next(channel.consume("jobs"))
channel.basic_ack(job.delivery_tag)
channel.cancel()
other = link.channel()
other.tx_select()
other.basic_publish("amq.topic", "job.17.done", "")
other.tx_commit()
with contextlib.suppress(pika.exceptions.ChannelClosedByBroker):
    other.queue_declare("none", passive=True)
link.close()
`

func TestRabbitMQ(t *testing.T) {
	const python = "/usr/bin/python3"
	drivertest.Needs(t, python, "apt-get install python3-pika")
	if exec.Command(python, "-c", "import pika").Run() != nil {
		t.Skip("apt-get install python3-pika")
	}
	n := parsertest.NewNetwork()
	address := n.Relay(t, startRabbitMQ(t))
	output, err := exec.CommandContext(t.Context(), python, "-c", worker, portOf(address)).CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	n.Want(t, "login: ok", "channel.open: ok", "queue.declare jobs: ok", "basic.get jobs: ok empty", "confirm.select: ok",
		"basic.publish jobs (confirmed): ok", "basic.consume jobs: ok", "basic.deliver jobs: ok", "basic.ack jobs: ok", "basic.cancel: ok",
		"channel.open: ok", "tx.select: ok", "basic.publish amq.topic/job.{}.done: ok", "tx.commit: ok", "queue.declare none: error 404",
		"channel.close: ok", "connection.close: ok")
}
