# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a new process whose first heartbeat is stored and not answered, for planted bugs
description: >-
  A node restarts while its liveness record has long to live. It reads that record and writes the next epoch; the disks of the liveness
  range hang meanwhile, so that its actor is stuck before the answer comes. It is handed a lease with the old epoch, and cut off. Another
  node restarts, reads the new epoch, and the lease is over for all others.

clusters:
  east:
    nodes: 3
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas:
      main.kv: { nodes: [n1, n2, n3], lease: n1 }
      system.liveness: { nodes: [n1, n2, n3], lease: n1 }

timings: { range_lease: 1m }

load:
  kv: { workload: kv, clients: 6, rate: 10/s, read_percent: 80, keys: 6, timeout: 20s }

timeline:
  - { at: 500ms, id: again, restart: { node: n3 } }
  # The new process waits for half a second, and then heartbeats.
  - { when: event(clock.waiting), wait: 400ms, id: hang, disk_stall: [n1, n2], for: 500ms }
  - { when: event(clock.waiting), wait: 800ms, id: stuck, stall_actor: { node: n3, actor: liveness } }
  - { at: 5s, id: handed, transfer_lease: { range: main.kv, to: n3 } }
  - { at: 5500ms, id: apart, partition: { between: [[n3], [n1, n2]] } }
  - { at: 6s, id: reads, restart: { node: n2 } }

warmup: 0s
horizon: 18s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, linearizable(kv)]
