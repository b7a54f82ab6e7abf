scenario: two virtual clusters share one core, and the clients of one ask all at once
clusters:
  east: { nodes: 1, cores: 1, settings: { admission.kv.enabled: false }, virtual_clusters: { quiet: { ranges: 1 }, noisy: { ranges: 1 } } }
load:
  app: { virtual_cluster: quiet, workload: kv, clients: 4, rate: 50/s, keys: 20, from: 1s }
  report: { virtual_cluster: noisy, workload: kv, clients: 500, model: closed, rate: 20000/s, read_percent: 0, span_percent: 100, keys: 100, from: 2s, until: 2200ms }
horizon: 3s
expect:
  always: [raft_safety, tenant_isolation, no_lost_writes(app)]
