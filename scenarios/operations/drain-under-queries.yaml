# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a drain while queries run on all nodes
description: >-
  Until v24.2 draining a virtualized node can cause a latency spike. Here is where it comes from: queries over all ranges are
  planned onto every SQL server of the virtual cluster, and before v24.3 none of them knows that one of its own drains. That one
  refuses its part from the moment it writes down its statement statistics until its row in system.sql_instances is gone, and each
  query that was refused runs again on its gateway alone. The more statements an application has, the longer that takes.
  Without virtualization, and from v24.3 on, the others know.

clusters:
  east:
    nodes: 5
    regions: [us-east]
    version: "24.1"
    virtual_clusters:
      main: { ranges: 20 }

load:
  kv: { workload: kv, clients: 32, rate: 300/s, read_percent: 70, span_percent: 15, statements: 300 }
  bank: { workload: bank, clients: 8, rate: 40/s }

timeline:
  - { at: 10s, id: going, drain: { node: n3 } }

horizon: 15s

compare: { clusters.east.virtualized: [true, false] }

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), span_counts(kv)]
  during going: { duration: < 5s }
  during going with virtualized=false: { flow_refused: 0 }
  overall: { kv.errors: 0, bank.errors: 0 }
  as_written:
    during going: { kv.read.max: < 100ms, bank.max: < 100ms, kv.span.p99: < 250ms, kv.span.max: < 250ms }
    during going with virtualized=true: { flow_refused: at least 10, kv.span.p99: "> 5x before" }
