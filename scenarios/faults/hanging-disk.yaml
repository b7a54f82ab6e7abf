# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a disk hangs for two seconds
description: >-
  No sync of the leaseholder's disk ends. Writes wait, reads need no disk, and the lease outlives it: peers support a store for three seconds.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 60, rate: 40/s, read_percent: 80, keys: 1000 }

timeline:
  - { at: 2s, id: hangs, disk_stall: leaseholder(main.kv), for: 2s }

warmup: 0s
horizon: 7s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  # One operation in five writes, so the first may come half a second into the stall.
  during hangs: { kv.write.max: "> 1s" }
  # Where support is asked for late, the lease goes, and an election follows the stall.
  overall: { kv.errors: 0, kv.max: < 7s }
  as_written:
    overall: { kv.max: < 2500ms }
    # Reads wait behind a lease that is being handed over, and that needs the disk.
    during hangs: { lease_acquired: 0, kv.read.p50: < 20ms }
