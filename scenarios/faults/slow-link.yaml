# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: one replica has a slow link
description: >-
  Each packet to and from it takes 50 ms longer. A write needs a majority, so it does not wait for that replica; clients that have
  their session on its node feel the way there and back.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 9, rate: 60/s, read_percent: 0, keys: 20 }

timeline:
  - { at: 2s, id: slow, slow_network: { from: follower(main.kv), extra: 50ms }, for: 5s }

warmup: 0s
horizon: 9s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during slow: { kv.p90: at least 100ms, kv.errors: 0 }
  as_written:
    # A lease may move to the far end of the link.
    during slow: { kv.p50: < 50ms }
    within 1s of slow: { kv.max: < 50ms }
