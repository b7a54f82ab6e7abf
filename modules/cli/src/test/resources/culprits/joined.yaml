# stays: add_node
scenario: a node is replaced by one with a slow disk
clusters: { east: { nodes: 3, spare_nodes: 1, storage: heap } }
timeline:
  - { at: 1s, id: joins, add_node: n4 }
  - { at: 6s, id: culprit, slow_disk: { node: all_nodes, sync: 2s } }
  - { at: 7s, id: leaves, decommission: { node: n3, checks: skip } }
horizon: 35s
expect: { during leaves: { duration: < 20s } }
