# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a paused stream fails over while the primary is silent, for mutants
description: The primary's machine loses power, so that a call to it ends only by a timeout.

clusters:
  east: { nodes: 1, storage: heap }
  west: { nodes: 1, storage: heap }

streams:
  dr: { from: east.main, to: west.main }

load:
  kv: { cluster: east, workload: kv, clients: 1, rate: 5/s, read_percent: 0, keys: 20 }

timeline:
  - { at: 12s, pause_stream: dr }
  - { at: 15s, power_off: east.all_nodes }
  - { at: 16s, id: switch, failover: dr }

warmup: 0s
horizon: 35s

expect:
  during switch: { duration: < 5s }
