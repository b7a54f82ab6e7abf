# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a link is too narrow for what it has to carry
description: >-
  Rows of 8 KiB go to a replica over 64 KiB a second. What has to pass there queues up, and with it the answers to clients of that node.
  The other two replicas are a majority, and their clients notice nothing.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 9, rate: 24/s, read_percent: 50, keys: 20, value_size: 8KiB, timeout: 30s }

timeline:
  - { at: 2s, id: narrow, slow_network: { from: follower(main.kv), bandwidth: 64KiB/s }, for: 3s }

warmup: 0s
horizon: 14s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during narrow: { kv.max: "> 500ms" }
  overall: { kv.errors: 0 }
  as_written:
    during narrow: { kv.p50: < 50ms }
