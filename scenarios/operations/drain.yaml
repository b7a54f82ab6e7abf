# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a drain, seen from the application
description: >-
  Node n3 is drained under load and restarted later. Virtual clusters are drained first, each by its own timeouts, then the
  system's SQL server, then leases move away. The same run without virtualization is the control experiment.
  CockroachDB's documentation lists a latency spike of virtualized drains up to 24.2, and gives no cause. The cause here is
  Biplane's explanation: a draining SQL server refuses its part of distributed queries while it writes its statement
  statistics, so those queries run again and take longer.

clusters:
  east:
    nodes: 5
    regions: [us-east]
    version: "24.1"
    virtualized: true
    virtual_clusters:
      main: { ranges: 20 }

network: { within_zone: 0.25ms ± 0.05ms, between_zones: 0.5ms ± 0.1ms }

load:
  kv: { virtual_cluster: main, workload: kv, clients: 32, rate: 300/s, read_percent: 75, span_percent: 15, statements: 2000 }

timeline:
  - at: 7s
    id: drain-n3
    drain: { node: n3 }
  - at: 13s
    restart: { node: n3 }

horizon: 17s

compare: { clusters.east.virtualized: [true, false] }

lockstep: true

expect:
  # No transaction is open for long here, so no phase may use up its limit of 10 s.
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), span_counts(kv)]
  sometimes: [lease_transferred, session_moved, drained]
  during drain: { kv.errors: 0, kv.p99: < 400ms, duration: < 5s }
  within 2s of drain: { kv.p99: < 1.5x before, kv.span.p90: < 3x before }
  overall: { kv.errors: 0, kv.max: < 1s, kv.unavailable: < 500ms }
  as_written:
    during drain with virtualized=true: { kv.span.p90: "> 4x before", flow_refused: at least 5 }
    during drain with virtualized=false: { kv.span.p90: < 3x before, flow_refused: 0 }
