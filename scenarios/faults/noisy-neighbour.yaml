# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a noisy virtual cluster beside a quiet one
description: >-
  Two virtual clusters share three nodes of one slow core. For three seconds hundreds of clients of the noisy one count the rows
  of their table, as fast as they are answered. Nothing protects the quiet one (admission control is off): its statements
  wait for processors, and so does all that the nodes do for themselves. The control experiment has one noisy client.

clusters:
  east:
    nodes: 3
    cores: 1
    version: "24.1"
    storage: heap
    settings: { admission.kv.enabled: false } # operations/fair-shares.yaml compares the remedies
    virtual_clusters:
      quiet: { ranges: 2 }
      noisy: { ranges: 3 }

load:
  # It begins when the noisy clients have logged in, which is felt, too.
  app: { workload: kv, virtual_cluster: quiet, clients: 8, rate: 50/s, read_percent: 80, keys: 200, from: 2s }
  report:
    workload: kv
    virtual_cluster: noisy
    clients: 400
    model: closed
    # Twice what these nodes can do. Faster ones, as with more cores, would be asked without end.
    rate: 1200/s
    read_percent: 0
    span_percent: 100
    keys: 100
    from: 5s
    until: 8s

timeline:
  - { at: 1s, id: slow, slow_cpu: { node: all_nodes, factor: 5 } }

compare: { load.report.clients: [1, 400] }
horizon: 12s

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(app)]
  overall with clients=1: { app.p95: < 100ms, app.errors: 0 }
  overall with clients=400: { app.p99: "> 100ms" }
  as_written:
    overall with clients=1: { app.p99: < 20ms }
