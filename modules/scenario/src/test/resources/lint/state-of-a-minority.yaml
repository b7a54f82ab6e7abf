scenario: a state of nodes that nobody has drawn
horizon: 10s
clusters: { east: { nodes: 3 } }
timeline:
  - { when: down(any_minority), mark: seen }
