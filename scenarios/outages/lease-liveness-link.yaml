# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: only the link between a leaseholder and the liveness range is down
description: >-
  The leaseholder leads its Raft group and everybody hears it, but it cannot renew its liveness record, so its epoch lease
  runs out; nobody else may take the lease, because nobody else leads. Once this lasted for tens of minutes
  (cockroachdb/cockroach#84655, #49220). Since then a follower that refuses a request campaigns when its leader's node is not
  live, and the others do not hold on to such a leader. From 24.1 on another node passes the renewal on, about when the lease
  runs out: whichever comes first ends the outage. Leader leases (25.2) do not need the liveness range at all.

clusters:
  east:
    nodes: 7
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 14, rate: 24/s, read_percent: 50, keys: 100, timeout: 30s }

timeline:
  - at: 5s
    id: cut
    partition: { between: [[leaseholder(main.kv)], [leaseholder(system.liveness)]] }
    for: 20s

horizon: 32s

compare: { clusters.east.version: ["23.2", "24.1", "25.2"] }

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during cut with version=23.2: { kv.unavailable: < 12s, lease_acquired: at least 1, proxied: 0 }
  during cut with version=24.1: { kv.unavailable: < 12s, proxied: at least 1 }
  during cut with version=25.2: { kv.unavailable: < 2s }
  within 4s of cut: { kv.errors: 0 }
  as_written:
    during cut with version=25.2: { lease_acquired: 0 }
