# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: leases that change their kind amid faults, for planted bugs
description: >-
  A lease that is handed over begins as an expiration lease and is promoted; a setting takes leader leases away and gives them back, and
  far nodes hear of it at different times. Meanwhile leaders and holders stop hearing, are not heard, and die, and a node drains. Whatever
  kind of lease is left in the end, it has one holder, and that one serves.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

network: { between_zones: 30ms ± 10ms }

load:
  kv: { workload: kv, clients: 9, model: closed, rate: 20/s, read_percent: 80, keys: 6, timeout: 2s }

timeline:
  - { every: 600ms..1500ms, between: [500ms, 16s], id: moves, transfer_lease: { range: main.kv, to: follower(main.kv) } }
  - { every: 2s..7s, between: [1s, 16s], id: "off", set_setting: { setting: kv.raft.leader_fortification.fraction_enabled, value: "0" } }
  - { every: 2s..7s, between: [1s, 16s], id: "on", set_setting: { setting: kv.raft.leader_fortification.fraction_enabled, value: "1" } }
  - { every: 5s..9s, between: [1s, 16s], id: deaf, one_way: { from: others, to: leaseholder(main.kv) }, for: 2s..7s }
  - { every: 5s..9s, between: [1s, 16s], id: mute, one_way: { from: leader(main.kv), to: others }, for: 1s..5s }
  - { every: 5s..9s, between: [1s, 16s], id: dies, kill: leader(main.kv), for: 100ms..3s }
  - { at: 2s..12s, id: leaves, stop: leaseholder(main.kv), for: 100ms..2s }
  - { at: 18s, id: calm, heal: {} }

warmup: 0s
horizon: 32s
budget: { safety_only: true }

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, version_order, no_lost_writes(kv), linearizable(kv)]
