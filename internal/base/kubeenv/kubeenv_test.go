package kubeenv

import (
	"slices"
	"testing"
)

func TestWithoutServices(t *testing.T) {
	settings := []string{"APP_PORT=8474", "APP_HOST=db", "APP_PORT_X=1", "APP_SERVICE=a", "APP_ID=A_SERVICE_HOST=b"}
	environ := slices.Clone(settings)
	for _, service := range []string{"APP_", "APP_0_", "APP_READ_ONLY_"} {
		for _, rest := range []string{
			"SERVICE_HOST=::1", "SERVICE_PORT=80", "SERVICE_PORT_HTTP_2=80", "PORT=tcp://[::1]:80", "PORT=udp://[::1]:53", "PORT=sctp://[::1]:9",
			"PORT_80_TCP=tcp://[::1]:80", "PORT_80_TCP_PROTO=tcp", "PORT_53_UDP_PORT=53", "PORT_9_SCTP_ADDR=::1",
		} {
			environ = append(environ, service+rest)
		}
	}
	if got := WithoutServices(environ); !slices.Equal(got, settings) {
		t.Errorf("got %q, want %q", got, settings)
	}
}
