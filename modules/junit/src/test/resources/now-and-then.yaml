scenario: one seed meets the leaseholder, another does not
clusters: { sim: { nodes: 3, virtual_clusters: { main: { ranges: 1 } } } }
load: { kv: { workload: kv, clients: 1, rate: 10/s, keys: 5 } }
timeline:
  - { at: 200ms, id: fault, kill: any_node, for: 100ms }
horizon: 3s
expect:
  sometimes: [lease_acquired]
