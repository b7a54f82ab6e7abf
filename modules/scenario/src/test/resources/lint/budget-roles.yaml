scenario: roles and cuts that a budget can never allow
clusters:
  east: { nodes: 5 }
timeline:
  - { at: 1s, kill: any_minority, for: 1s }
  - { at: 2s, pause: ["leaseholder(system.meta)", "follower(system.meta)"], for: 1s }
  - { at: 3s, partition: { between: [[n1, n2], [n3, n4], [n5]] }, for: 1s }
  - { at: 4s, pause: ["leaseholder(system.meta)", "leader(system.meta)", n1], for: 1s }
  - { at: 5s, partition: { between: [[any_node], [others]] }, for: 1s }
  - { at: 6s, restart: all_nodes }
horizon: 60s
budget: { max_unavailable: 1 }
