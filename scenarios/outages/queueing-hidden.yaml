# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a load that waits for answers hides an outage
description: >-
  The same pause of three seconds, measured by operations that are due at a rate whatever the answers, and by clients that
  send the next operation when they have the last answer: those are few during the pause, so almost none of what they measure is
  slow. Known as coordinated omission; sources: the README of wrk2, YCSB's measurements of intended times.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 6, model: open, rate: 60/s, read_percent: 50, keys: 100, timeout: 20s }

timeline:
  - { at: 8s, id: pause, pause: { node: all_nodes }, for: 3s }

horizon: 20s

compare: { load.kv.model: [open, closed] }

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  overall with model=open: { kv.p99: at least 2s }
  as_written:
    overall with model=closed: { kv.p99: < 100ms }
