scenario: targets that are never there
clusters: { east: { nodes: 3, spare_nodes: 2 } }
load: { kv: { workload: kv } }
timeline:
  - { at: 1s, partition_ring: [n1, n2, any_node], for: 1s }
  - { at: 3s, slow_disk: { node: [n1, n4, n5], sync: 10ms }, for: 1s }
  - { at: 5s, stall_actor: { node: n1, actor: virtual-clusters/mian/kv-client }, for: 1s }
  # These may be there.
  - { at: 2s, add_node: n4 }
  - { at: 7s, partition_ring: all_nodes, for: 1s }
  - { at: 9s, partition: { between: [[n1, n5], [others]] }, for: 1s }
  - { at: 11s, sql: CREATE VIRTUAL CLUSTER late }
  - { at: 13s, stall_actor: { node: n1, actor: virtual-clusters/late }, for: 1s }
