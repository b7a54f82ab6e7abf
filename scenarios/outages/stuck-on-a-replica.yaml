# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: clients stay with a leaseholder that cannot answer
description: >-
  The leaseholder is cut off from the range's other replicas and from nobody else. The lease goes to one of them within
  seconds; gateways with a write under way do not hear of it: their connection is fine, and the old leaseholder waits for the
  others. Circuit breakers of the DistSender (24.1) ask such a replica for a sign of life and give up on it, reads at once,
  writes after 10 s. Unless kv.dist_sender.circuit_breakers.mode says otherwise, only the liveness range has them. The clients
  of the cut node wait either way (cockroachdb/cockroach#118943, #121019, PR#123118).

clusters:
  east:
    nodes: 5
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1, settings: { kv.dist_sender.circuit_breakers.mode: liveness range only } }
    replicas:
      main.kv: { nodes: [n3, n4, n5], lease: n3 }
      # Where everybody reaches it: this range has breakers in both variants.
      system.liveness: { nodes: [n1, n2, n3, n4, n5], lease: n1 }

load:
  kv: { workload: kv, clients: 20, rate: 80/s, read_percent: 20, keys: 400, timeout: 30s }

timeline:
  - { at: 5s, id: cut, partition: { between: [n3, [n4, n5]] }, for: 40s }

horizon: 55s

compare:
  clusters.east.virtual_clusters.main.settings."kv.dist_sender.circuit_breakers.mode": [liveness range only, all ranges]

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during cut: { kv.unavailable: < 10s }
  during cut with kv.dist_sender.circuit_breakers.mode=all ranges: { kv.errors: at most 10, count(breaker.tripped): at least 1 }
  as_written:
    during cut with kv.dist_sender.circuit_breakers.mode=liveness range only: { kv.errors: at least 50, count(breaker.tripped): 0 }
