scenario: roles and groups count for the cluster that they lie in, or may
clusters:
  east: { nodes: 3, version: "24.1" }
  west: { nodes: 3, version: "24.1" }
timeline:
  - { at: 1s, pause: ["leaseholder(west.system.meta)", "follower(west.system.meta)"], for: 1s }
  - { at: 3s, pause: ["leaseholder(west.system.meta)", "follower(east.system.meta)"], for: 1s }
  - { at: 5s, id: up, upgrade_binary: { node: all_nodes, version: "24.2" } }
  - { after: up, finalize: { virtual_cluster: west.system, version: "24.2" } }
  - { at: 55s, rollback: { node: east.n1, version: "24.1" } }
horizon: 60s
budget: { max_unavailable: 1 }
