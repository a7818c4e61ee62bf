name: zookeeper
description: Three members of Apache ZooKeeper, with a write before each read
install: apt-get install zookeeper
machines: true
ports: {client: 2181, quorum: 2888, election: 3888}
peer: [quorum, election]
redirect: true # without machines: a member tells the others on which address it listens for elections
check_quorum: true
failover: 5s
recovery: 40s
command:
  - java
  - -Xmx128m
  - -XX:+UseSerialGC
  - -XX:TieredStopAtLevel=1
  - -XX:-UsePerfData
  - -Dzookeeper.snapshot.trust.empty=true # otherwise an early power loss keeps a member from starting: see found/zookeeper/README.md
  - -Dorg.slf4j.simpleLogger.showDateTime=true
  - -Dorg.slf4j.simpleLogger.log.org.apache.zookeeper.server.NIOServerCnxn=error # or each poll of the status is logged
  - -cp
  - /usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar
  - org.apache.zookeeper.server.quorum.QuorumPeerMain
  - ${dir}/zoo.cfg
files:
  data/myid: ${number}
  zoo.cfg: |
    tickTime=500
    initLimit=10
    syncLimit=4
    cnxTimeout=1000
    fastleader.maxNotificationInterval=2000
    preAllocSize=1024
    dataDir=${data}
    clientPortAddress=${host}
    clientPort=${port.client}
    maxClientCnxns=0
    admin.enableServer=false
    4lw.commands.whitelist=ruok,srvr,mntr
    ${members}
lists:
  members: {of: first, each: "server.${number}=${host}:${port.quorum}:${port.election}", join: "\n"}
ready: {ask: ruok, within: 60s}
client: {driver: zookeeper, url: "${listen.client}"}
status: # a member without a leader shows no fields. The upper half of a zxid is the epoch
  - ask: srvr
    leader: $env.mode == "leader"
    term: bitshr($env.zxid ?? 0, 32)
    commit: $env.zxid ?? 0
