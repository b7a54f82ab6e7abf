# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: one clock is eight hours ahead
description: >-
  The node whose clock it is finds itself alone with it and ends itself; no other clock follows, and no lease is lost but its own.
  Started again while its clock is wrong, it ends itself again; it serves when the clock is right. Public report:
  cockroachdb/cockroach#74909.

clusters:
  east:
    nodes: 5
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n2 } }

load:
  kv: { workload: kv, clients: 10, rate: 50/s, read_percent: 50, keys: 100, timeout: 20s }

timeline:
  - { at: 5s, id: ahead, clock_jump: { node: n2, by: +8h }, for: 10s }
  - { at: 8s, id: too-soon, restart: n2 }

horizon: 30s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  overall: { clock_stopped: 2, kv.unavailable: < 6.7s }
  within 8s of ahead: { kv.errors: 0 }
