# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: every other sync is slow
description: >-
  Half of a disk's syncs take 100 ms, the others as long as ever. Nothing is slow enough for anybody to give the node up: it keeps its lease,
  and writes wait, those too that come while another one's sync is under way.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 30, rate: 40/s, read_percent: 50, keys: 1000 }

timeline:
  - { at: 2s, id: slow, slow_disk: { node: leaseholder(main.kv), sync: 1ms or 100ms in 50% }, for: 4s }

warmup: 0s
horizon: 8s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during slow: { kv.read.p50: < 20ms }
  overall: { kv.errors: 0, kv.max: < 1s }
  as_written:
    # A lease that moves takes the writes along.
    during slow: { kv.write.p90: at least 100ms }
