# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: power goes amid a write
description: >-
  All nodes lose their power. Of what a disk had not synced a part is there all the same, the last record perhaps torn. Nobody was told that it was
  written, so its node may find it or not, and what the cluster had answered for is there.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      # A replica has one write under way: it takes many for a disk to have several.
      main: { ranges: 12 }

disk: { sync: 60ms ± 10ms }

load:
  kv: { workload: kv, clients: 40, rate: 100/s, read_percent: 10, keys: 200, timeout: 20s }

timeline:
  - { at: 1s, id: tears, torn_tail: all_nodes, for: 3s }
  - { at: 2s, id: outage, power_off: all_nodes, for: 1s }

warmup: 0s
horizon: 20s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [event(fault.disk.partly_written)]
  overall: { disk_stopped: 0 }
