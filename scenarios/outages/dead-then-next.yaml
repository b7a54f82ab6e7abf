# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a dead node is replaced, then the next one dies
description: >-
  Two of three replicas are enough, one is not. After server.time_until_store_dead the replicas of the node that died are
  made anew elsewhere, and the second death is as harmless as the first. The control experiment is a second death that comes too early.
  Public report: oxidecomputer/omicron#10658.

clusters:
  east:
    nodes: 5
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: [n1, n2, n3] }
    settings: { server.time_until_store_dead: 1m15s }

load:
  kv: { workload: kv, clients: 10, rate: 10/s, read_percent: 50, keys: 60, timeout: 40s }

timeline:
  - { at: 5s, id: first, kill: n1 }
  # n1 is dead when its liveness record has been over for 75 s, at 86 s at the latest; each store looks once a minute.
  - { at: 150s, id: second, kill: n2, for: 20s }

horizon: auto
max_horizon: 180s

compare: { timeline.second.at: [150s, 30s] }

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during second with at=150s: { kv.unavailable: < 7s }
  as_written:
    during second with at=30s: { kv.unavailable: at least 15s }
