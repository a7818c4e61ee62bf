package draw

import (
	"regexp"
	"testing"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/check/checktest"
	"whitewater/internal/system"
)

func TestPlans_AimAtServicesAndCountNoMajority(t *testing.T) {
	sys, err := system.Parse("shop.yaml", []byte(`
name: shop
client: {driver: redis, url: "redis://${listen.http}"}
roles:
  db: {command: [db], ports: [sql]}
  migrate: {command: [migrate], once: true}
  api: {command: [api], ports: [http], count: 3, data: false}
  mail: {command: [mail], spared: true}
`))
	if err != nil {
		t.Fatal(err)
	}
	var all []byte
	for seed := range checktest.Seeds(60) {
		p, err := Drawer{Repertoire: repertoire.Repertoire{System: sys}}.Plan(seed, repertoire.Known{})
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		text, err := p.Marshal()
		if missing := p.Missing(sys); err != nil || len(missing) > 0 {
			t.Fatalf("seed %d needs %v (%v)", seed, missing, err)
		}
		all = append(all, text...)
	}
	if found := regexp.MustCompile(`.*(minority|majority|leader|follower|ring|migrate|mail|disk: \{of: (1 )?api).*`).Find(all); found != nil {
		t.Errorf("a plan has the step %s", found)
	}
	for _, step := range []string{`kill: 1 db`, `kill: 1 api`, `bind: api`, `disk: \{of: 1 db`, `children: false`, `pin: `} {
		if !regexp.MustCompile(step).Match(all) {
			t.Errorf("no plan has %s", step)
		}
	}
}
