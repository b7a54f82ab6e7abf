# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: two remedies for a noisy virtual cluster
description: >-
  Two virtual clusters share three nodes with one slow core each. The noisy one asks for twice what the nodes can do. Without protection,
  the quiet one queues behind it. Admission control lets the quiet one's work go first and keeps the cores busy. The rate limiter caps the
  noisy one even when cores are idle.

clusters:
  east:
    nodes: 3
    cores: 1
    storage: heap
    enforce_capabilities: true # otherwise a shared service is exempt from the limiter
    settings:
      admission.kv.enabled: true
      kv.tenant_rate_limiter.rate_limit: 100000
      kv.tenant_rate_limiter.burst_limit_seconds: 0.2
    virtual_clusters:
      quiet: { ranges: 3 }
      noisy: { ranges: 3 }

load:
  app: { workload: kv, virtual_cluster: quiet, clients: 8, rate: 40/s, read_percent: 80, keys: 30 }
  noise: { workload: kv, virtual_cluster: noisy, clients: 300, model: closed, rate: 1200/s, read_percent: 90, keys: 100, from: 6s }

timeline:
  - { at: 4s, id: weak, slow_cpu: { node: [n1, n2, n3], factor: 20 } }
  - { at: 6s, mark: noise }
  # The limiter sees only KV requests, so it cannot stop the first statement of each noisy client.
  - { at: 7s, id: steady, mark: steady }

compare:
  settings."admission.kv.enabled": [false, true]
  settings."kv.tenant_rate_limiter.rate_limit": [100000, 50]

warmup: 0s
horizon: 10s
lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(app)]
  overall: { app.errors: 0 }
  as_written:
    after steady with admission.kv.enabled=false,kv.tenant_rate_limiter.rate_limit=100000: { app.p99: "> 120ms" }
    after steady with admission.kv.enabled=true: { app.p99: < 60ms }
    after steady with kv.tenant_rate_limiter.rate_limit=50: { app.p99: < 60ms, noise.throughput: < 250/s }
    after steady with admission.kv.enabled=true,kv.tenant_rate_limiter.rate_limit=100000: { noise.throughput: "> 400/s" }
