# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: packets are damaged on the way
description: >-
  A damaged packet fails its checksum and is sent again, as a lost one is: that costs time and nothing else. Then the checksum misses
  half of the damage. TLS finds it and ends the connection, with what was under way; no node ever reads a wrong byte.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 30, rate: 100/s, read_percent: 50, keys: 100, timeout: 30s }

timeline:
  - { at: 1s, id: found, slow_network: { from: leaseholder(main.kv), corrupt: 10%, undetected: 0% }, for: 3s }
  - { at: 7s, id: missed, slow_network: { from: leaseholder(main.kv), corrupt: 4%, undetected: 50% }, for: 3s }

warmup: 0s
horizon: 18s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  within 5s of missed: { kv.errors: 0, kv.max: < 500ms }
  as_written:
    during found: { kv.errors: 0, kv.max: "> 15ms", count(fault.network.damage_found): 0 }
    during missed: { count(fault.network.damage_found): at least 1 }
