# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a storm of connections
description: >-
  An application restarts, and its clients log in all at once. Each log-in costs a processor as much as a statement
  does; whoever works on the same nodes waits.

clusters:
  east:
    nodes: 3
    cores: 1
    storage: heap
    virtual_clusters:
      main: { ranges: 2 }
      second: { ranges: 2 }

load:
  storm: { workload: kv, clients: 600, rate: 60/s, read_percent: 100, keys: 100, timeout: 10s }
  other: { virtual_cluster: second, workload: kv, clients: 6, rate: 100/s, keys: 100 }

timeline:
  - { at: 6s, id: restart, connection_storm: storm }

warmup: 0s
horizon: 12s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(other), linearizable(other)]
  after restart: { other.max: "> 10ms" }
  overall: { storm.errors: 0, other.errors: 0 }
  as_written:
    within 3s of restart: { other.max: < 10ms }
