# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a virtual cluster is cut off from storage on one node
description: >-
  What one SQL server asks of the key-value layer waits. Its sessions stand still, on that node alone, and the other virtual
  cluster of the node goes on.

clusters:
  east:
    nodes: 5
    storage: heap
    virtual_clusters:
      main: { ranges: 4 }
      second: { ranges: 2 }

load:
  kv: { workload: kv, clients: 10, rate: 100/s, keys: 100 }
  other: { virtual_cluster: second, workload: kv, clients: 10, rate: 100/s, keys: 100 }

timeline:
  - at: 4s
    id: cut
    stall_actor: { node: n3, actor: virtual-clusters/main/kv-client }
    for: 3s

warmup: 0s
horizon: 12s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during cut: { kv.max: "> 2s", kv.p50: < 50ms }
  overall: { kv.errors: 0, other.errors: 0 }
  as_written:
    within 1s of cut: { kv.max: < 50ms }
    during cut: { other.max: < 50ms }
