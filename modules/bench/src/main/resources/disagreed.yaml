# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: nodes that disagree on fortification, for planted bugs
description: >-
  Fortification is switched on, and a node is lost for good before the other two have both heard of it. If the settings were on that
  node, they are heard of only when their range has a lease again: the two have to bring that about while they disagree.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    settings: { kv.raft.leader_fortification.fraction_enabled: 0 }

load:
  kv: { workload: kv, clients: 3, model: closed, rate: 10/s, read_percent: 50, keys: 4, timeout: 2s }

timeline:
  - { at: 900ms, id: apart, isolate: n3, for: 800ms }
  - { at: 1s, id: fortified, set_setting: { setting: kv.raft.leader_fortification.fraction_enabled, value: "1" } }
  - { at: 1200ms..1600ms, id: lost, power_off: n1 }

warmup: 0s
horizon: 25s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  within 20s of lost: { kv.errors: 0 }
