scenario: nobody but the test sends statements
clusters: { sim: { nodes: 1 } }
timeline:
  - { at: 300ms, pause: n1, for: 100ms }
horizon: 1s
expect: { always: [raft_safety] }
