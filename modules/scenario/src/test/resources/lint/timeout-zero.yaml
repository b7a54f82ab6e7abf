scenario: clients without patience
horizon: 10s
clusters: { east: { nodes: 3 } }
load: { kv: { workload: kv, timeout: 0s } }
