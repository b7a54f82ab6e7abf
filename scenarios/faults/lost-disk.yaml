# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a disk is lost, but not while another copy is away
description: >-
  The leaseholder's disk shall go while another of the three nodes is down: one copy would be left, and no majority until that node is back. The budget has the loss
  wait for it. Then it costs what the death of a leaseholder costs so soon after a start, and nothing that was acknowledged.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 9, rate: 40/s, read_percent: 50, keys: 20, timeout: 25s }

budget: { recoverable: true }

timeline:
  - { at: 1s, id: away, kill: follower(main.kv), for: 7s }
  - { at: 2s, id: lost, wipe: leaseholder(main.kv) }

warmup: 0s
horizon: 33s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  # The node that is just back withdraws no support for 13 s, that of the dead leader neither. Somebody asks for its vote within 4 s of
  # that; then clients try again. Without the budget nobody could serve for over 20 s.
  overall: { kv.unavailable: < 18s }
  before lost: { kv.unavailable: < 1s }
  as_written:
    overall: { kv.unavailable: at least 10s }
