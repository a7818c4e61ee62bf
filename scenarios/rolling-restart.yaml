name: rolling-restart
description: >
  The replicas of each service are stopped and started again one by one, as in a deployment. No request of the tests may fail.
  This scenario runs only if you name it.
needs: tests
timeline:
  - await: {ops: 20}
  - as: R
    repeat:
      each_replica: all
      steps:
        - {stop: R, effect: {exits: 1}}
        - {await: {ops: 20}, after: 500ms}
        - restart: R
        - {await: {ops: 20}, after: 1s} # a balancer needs time to notice that the replica is back
expect:
  availability: 1
