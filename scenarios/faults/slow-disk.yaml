# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a slow disk on one node
description: >-
  Raft needs a majority, so one slow disk among three costs nothing where its node follows. Where it leads, writes wait:
  a leader applies only what is on its own disk. Reads need no disk.

# Three nodes, so that every range has a replica on the slow one, which leads a third of them.
clusters:
  east:
    nodes: 3
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 6 }

# So many keys and clients that an operation seldom waits behind a slow write, at a latch or at its client.
load:
  kv: { workload: kv, clients: 100, rate: 100/s, read_percent: 50, keys: 50000 }

timeline:
  - at: 5s
    id: slow
    slow_disk: { node: leaseholder(main.kv), sync: 80ms ± 20ms }
    for: 8s

horizon: 20s

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during slow: { kv.errors: 0, kv.read.p50: < 20ms, kv.write.p95: at least 60ms }
  overall: { kv.errors: 0 }
  as_written:
    within 2s of slow: { kv.p99: < 2x before }
    during slow: { kv.read.service_p99: < 20ms, kv.write.p50: < 20ms }
