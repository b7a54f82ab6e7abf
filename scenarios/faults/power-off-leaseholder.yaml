# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the leaseholder's machine loses power, later every machine
description: >-
  Every write that was not synced is gone from its disk; no acknowledged write may be lost all the same, neither when one
  machine goes, nor when all go at once and nobody has a copy in memory. No packet tells that a machine is off, as one does
  of a killed process, so requests under way hang until their sender gives its peer up: within 10 s. The slow disks make
  the time long in which a write that is acknowledged too early could get lost.

clusters:
  east:
    nodes: 5
    version: "24.1"
    virtual_clusters:
      main: { ranges: 1 }

disk: { sync: 20ms ± 5ms }

load:
  kv: { workload: kv, clients: 40, rate: 300/s, read_percent: 20, keys: 200, timeout: 8s }

timeline:
  - at: 4s
    id: outage
    power_off: { node: leaseholder(main.kv) }
    for: 12s
  - after: outage
    wait: 5s
    id: blackout
    power_off: { node: all_nodes }
    for: 5s

horizon: 52s

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [lease_acquired, lease_expired, leader_changed]
  before: { kv.refused: 0 }
  during outage: { kv.unavailable: < 11s }
  after outage: { kv.unavailable: < 20s }
  # Once the nodes are up, the leases of their last lives have to go, 5 s; then clients catch up with 8 s of operations, in 7 s.
  within 15s of blackout: { kv.errors: 0, kv.p95: < 2x before }
  as_written:
    within 15s of blackout: { kv.p99: < 2x before }
