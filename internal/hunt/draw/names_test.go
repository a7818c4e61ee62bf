package draw

import (
	"regexp"
	"testing"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/system"
)

func TestPlans_DisturbNamesOnlyAsDockerCould(t *testing.T) {
	sys, err := system.Parse("shop.yaml", []byte(`
name: shop
compose: true
client: {driver: redis, url: "redis://${listen.http}"}
roles:
  db: {image: db, networks: [{name: back, addresses: 172.20.0.9/24}]}
  api: {image: api, networks: [{name: back}], count: 2}
  web: {image: web, networks: [{name: back}], ports: [http]}
`))
	if err != nil {
		t.Fatal(err)
	}
	without, _ := repertoire.Choose([]string{"dns", "readdress"})
	var all []byte
	for seed := range uint64(30) {
		p, err := Drawer{Repertoire: repertoire.Repertoire{System: sys, Without: without}}.Plan(seed, repertoire.Known{})
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		text, _ := p.Marshal()
		all = append(all, text...)
	}
	if found := regexp.MustCompile(`.*(nxdomain|readdress: (1 )?db).*`).Find(all); found != nil {
		t.Errorf("a plan has the step %s", found)
	}
	for _, step := range []string{`readdress: 1 api`, `readdress: 2 all`, `dns: .*slow`, `dns: .*hang`, `dns: .*servfail`} {
		if !regexp.MustCompile(step).Match(all) {
			t.Errorf("no plan has %s", step)
		}
	}
}
