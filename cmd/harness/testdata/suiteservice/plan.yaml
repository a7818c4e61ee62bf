name: plan
needs: tests
timeline: [kill: web, restart: web]
