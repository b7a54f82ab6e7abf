# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: packets arrive twice
description: >-
  TCP drops the copies, so nothing is done twice. They take room, though: the narrow link of the leaseholder carries rows of 4 KiB
  with ease, until every packet comes twice and messages queue up.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 30, rate: 40/s, read_percent: 0, keys: 1000, value_size: 4KiB, timeout: 30s }

timeline:
  - { at: 1s, id: once, slow_network: { from: leaseholder(main.kv), bandwidth: 512KiB/s }, for: 4s }
  - { at: 6s, id: twice, slow_network: { from: leaseholder(main.kv), bandwidth: 512KiB/s, duplicate: 100% }, for: 4s }

warmup: 0s
horizon: 12s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  overall: { kv.errors: 0 }
  as_written:
    during once: { kv.p50: < 150ms }
    during twice: { kv.p50: "> 200ms" }
