# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: three links of one mean delay
description: >-
  Every packet of the leaseholder takes 10 ms longer on average: about that long, often less and sometimes much more, or hardly longer but for
  one in twenty. TCP keeps their order, so a late one holds up those behind it. The mean says little of what the slowest writes feel.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 30, rate: 40/s, read_percent: 0, keys: 1000 }

timeline:
  - { at: 1s, id: normal, slow_network: { from: leaseholder(main.kv), extra: normal(10ms ± 1ms) }, for: 3s }
  - { at: 5s, id: exponential, slow_network: { from: leaseholder(main.kv), extra: exponential(10ms) }, for: 3s }
  - { at: 9s, id: two-modes, slow_network: { from: leaseholder(main.kv), extra: 1ms or 181ms in 5% }, for: 3s }

warmup: 0s
horizon: 13s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during normal: { kv.p50: at least 20ms, kv.p90: < 60ms }
  during exponential: { kv.max: at least 70ms, kv.p90: < 180ms }
  during two-modes: { kv.p90: at least 180ms }
  overall: { kv.errors: 0 }
