# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the control plane loses its quorum, data planes go on
description: >-
  Three of the five voters of the liveness range are killed; the table's range stands on other nodes. Epoch leases (24.1)
  are bound to liveness records, which nobody can renew now: the data plane goes on until they run out, 3 to 6 s later,
  and comes back with the quorum. Leader leases (25.2) need no liveness range: their data plane goes on all the time.

clusters:
  east:
    nodes: 9
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 16, rate: 40/s, read_percent: 80, keys: 200, timeout: 20s }

timeline:
  - at: 5s
    id: outage
    kill: { node: liveness_quorum }
    for: 15s

horizon: 42s

compare: { clusters.east.version: ["24.1", "25.2"] }

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [heartbeat_failed]
  before: { kv.errors: 0 }
  # Records are renewed every 3 s, live 6 s, and are not served under in their last 0.5 s: service goes on for 2.5 s to
  # 5.5 s of the 15 s. A quorum that is back needs up to 4 s for an election, and a holder whose epoch was raised some more.
  during outage with version=24.1: { kv.unavailable: at least 9s }
  overall with version=24.1: { kv.unavailable: < 17s }
  within 15s of outage: { kv.errors: 0 }
  as_written:
    within 15s of outage: { kv.p99: < 2x before }
    # As long as nobody has to look a range up.
    during outage with version=25.2: { kv.errors: < 4, kv.throughput: at least 38/s, kv.unavailable: < 1s }
