# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a network loses packets
description: >-
  Connections send lost packets again, so that loss shows as latency and not as errors: a round trip more when other data
  follows, else TCP's least timeout of 200 ms. First the network as it is, whole or with three packets in a hundred lost,
  then a link of the leaseholder that loses one in twenty.

clusters:
  east:
    nodes: 3
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

network: { loss: 0% }

load:
  kv: { workload: kv, clients: 16, rate: 100/s, read_percent: 50, keys: 50, timeout: 60s }

timeline:
  - { at: 15s, id: lossy, slow_network: { from: leaseholder(main.kv), loss: 5% }, for: 15s }

horizon: 35s

compare: { network.loss: ["0%", "3%"] }

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  overall: { kv.errors: 0 }
  before with loss=3%: { kv.p99: at least 10ms }
  during lossy: { kv.p99: < 500ms, kv.max: < 3s }
  as_written:
    before with loss=0%: { kv.p99: < 10ms }
    during lossy with loss=0%: { kv.p99: "> 2x before" }
