# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: clients are on the smaller side of a partition
description: >-
  The larger side takes the leases over and could serve, but no client reaches it. The one node that they reach can commit
  nothing, and must not answer from what it has.

clusters:
  east:
    nodes: 5
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  # Clients give up soon, so that reads keep coming when the lease has ended.
  kv: { workload: kv, clients: 8, rate: 100/s, read_percent: 80, keys: 100, timeout: 500ms }

timeline:
  - at: 2s
    id: cut
    partition: { between: [[leaseholder(main.kv)], [others]], clients: with leaseholder(main.kv) }
    for: 9s

warmup: 0s
horizon: 20s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [lease_acquired]
  # An attempt to connect that began during the cut sends again after 1, 2, 4 and 8 s.
  within 8s of cut: { kv.errors: 0, kv.unavailable: < 1s }
  as_written:
    # Under an epoch lease the holder goes on reading for longer.
    during cut: { kv.unavailable: "> 6s" }
