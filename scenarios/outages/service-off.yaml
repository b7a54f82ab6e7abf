# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a virtual cluster's service is switched off
description: >-
  Its clients lose their sessions and are told on each new one that the service is not there (08000, with a hint); another virtual
  cluster on the same nodes does not notice. Sources: cockroachdb/cockroach#96345, #171225.

clusters:
  east:
    nodes: 3
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
      other: { ranges: 1 }

load:
  kv: { virtual_cluster: main, workload: kv, clients: 6, rate: 30/s, read_percent: 50, keys: 100, timeout: 2s }
  beside: { virtual_cluster: other, workload: kv, clients: 6, rate: 30/s, read_percent: 50, keys: 100 }

timeline:
  - { at: 6s, id: "off", sql: ALTER VIRTUAL CLUSTER main STOP SERVICE }
  - { at: 16s, id: again, sql: ALTER VIRTUAL CLUSTER main START SERVICE SHARED }

horizon: 30s

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), no_lost_writes(beside)]
  before again: { kv.unavailable: at least 8s, kv.errors: at least 100, beside.errors: 0 }
  overall: { beside.errors: 0 }
  within 8s of again: { kv.errors: 0 }
  as_written:
    overall: { beside.unavailable: < 200ms }
