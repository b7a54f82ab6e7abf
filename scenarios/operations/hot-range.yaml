# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a hot range splits and throughput rises
description: >-
  All clients read one range, and its leaseholder's single core is the bottleneck. After ten seconds above the threshold the range
  splits at the median of its requests. The leases of the parts then spread over the nodes. The processors are slowed down so that
  about 130 reads per second saturate one.

clusters:
  east:
    nodes: 5
    cores: 1
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    settings:
      kv.range_split.load_cpu_threshold: 200ms
      kv.allocator.load_based_rebalancing_interval: 5s

load:
  kv: { workload: kv, model: closed, clients: 20, rate: 2000/s, read_percent: 100, keys: 200, from: 1s }

timeline:
  - { at: 0s, id: slow, slow_cpu: { node: all_nodes, factor: 100 } }
  - { at: 35s, id: spread, mark: spread }

compare: { settings."kv.range_split.by_load.enabled": ["false", "true"] }
horizon: 45s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation]
  overall: { kv.errors: 0 }
  as_written:
    overall with kv.range_split.by_load.enabled=false: { range_split: 0, lease_transferred: 0 }
    after spread with kv.range_split.by_load.enabled=false: { kv.throughput: < 145/s }
    overall with kv.range_split.by_load.enabled=true: { range_split: at least 1, lease_transferred: at least 1 }
    after spread with kv.range_split.by_load.enabled=true: { kv.throughput: "> 170/s" }
