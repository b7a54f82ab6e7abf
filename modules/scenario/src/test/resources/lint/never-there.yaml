scenario: an actor that is never there
clusters: { east: { nodes: 3 } }
timeline:
  - { at: 5s, stall_actor: { node: n1, actor: virtual-clusters/mian/kv-client }, for: 1s }
  # This one may be there.
  - { at: 11s, sql: CREATE VIRTUAL CLUSTER late }
  - { at: 13s, stall_actor: { node: n1, actor: virtual-clusters/late }, for: 1s }
