# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a drained node and a load balancer that has not noticed yet
description: >-
  A balancer that sees connections only learns from its health checks that a node is going: three bad answers, one each
  check_interval. Clients whose sessions the node closes before that may be sent back to it and are refused. The first node
  waits (server.shutdown.initial_wait) before it closes anything, the second does not. Eight seconds are enough for checks
  every 2 s, as CockroachDB's docs advise for HAProxy, and too few for checks every 5 s.

clusters:
  east:
    nodes: 5
    storage: heap
    virtual_clusters: { main: { ranges: 4, settings: { server.shutdown.initial_wait: 8s } } }

# Connecting takes some round trips, so that an operation is due before it is done.
network: { clients: 10ms }
balancer: { check_interval: 2s, redispatch: false }

load:
  kv: { workload: kv, clients: 20, rate: 200/s, read_percent: 80, keys: 200 }

timeline:
  - { at: 3s, id: patient, drain: { node: n3 } }
  - { at: 20s, id: at-once, set_setting: { virtual_cluster: main, setting: server.shutdown.initial_wait, value: 0s } }
  - { at: 23s, id: hasty, drain: { node: n4 } }

horizon: 34s

compare: { balancer.check_interval: [2s, 5s] }

expect:
  always: [no_lost_writes(kv)]
  before patient: { kv.errors: 0 }
  during patient with check_interval=2s: { kv.errors: 0 }
  during patient with check_interval=5s: { kv.errors: at least 1 }
  during hasty: { kv.errors: at least 1 }
  within 5s of hasty: { kv.errors: 0 }
