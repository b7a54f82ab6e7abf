# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the SQL server of a virtual cluster fails on one node
description: >-
  Its sessions are cut and re-made elsewhere; queries that it had a part in run again on their gateways; the other virtual
  cluster on that node feels nothing. Its supervisor starts the server again.

clusters:
  east:
    nodes: 5
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 4 }
      second: { ranges: 2 }

load:
  kv: { workload: kv, clients: 16, rate: 100/s, read_percent: 70, span_percent: 10, keys: 200 }
  other: { virtual_cluster: second, workload: kv, clients: 10, rate: 50/s, keys: 200 }

timeline:
  - at: 4s
    id: crash
    crash_sql_server: { node: leaseholder(main.kv), virtual_cluster: main }

horizon: 16s

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), span_counts(kv), no_lost_writes(other)]
  sometimes: [tenant_crashed, tenant_started, session_moved, flow_rerun]
  overall: { other.errors: 0, kv.unavailable: < 1s, kv.span.max: < 1s, tenant_crashed: 1 }
  within 5s of crash: { kv.errors: 0 }
  as_written:
    after crash for second: { other.max: < 1.5x before }
    within 5s of crash: { kv.p99: < 2x before }
