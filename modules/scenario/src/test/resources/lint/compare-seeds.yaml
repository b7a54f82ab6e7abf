scenario: variants that would be the same run
clusters: { east: { nodes: 3 } }
load: { kv: { workload: kv } }
compare: { seed: [5, 6] }
