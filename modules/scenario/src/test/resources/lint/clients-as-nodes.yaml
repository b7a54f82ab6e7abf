scenario: clients are no node
clusters:
  east: { nodes: 3 }
load:
  kv: { workload: kv }
timeline:
  - { at: 1s, slow_cpu: { node: clients(kv), factor: 2 } }
  - { at: 2s, slow_network: { from: clients(bank), loss: 5% } }
  - { at: 3s, slow_network: { from: n1, loss: 40%..10% } }
  - { at: 4s, partition: { between: [[clients(kv)], [n1]], clients: with n1 } }
horizon: 10s
