scenario: the end of a step leaves a node alone that another one has had since
clusters:
  east: { nodes: 3 }
timeline:
  - { at: 1s, pause: n1, for: 8s }
  - { at: 2s, kill: n1, for: 1s }
  - { at: 1s, kill: n2, for: 5s }
  - { at: 2s, id: blank, wipe: n2 }
  - { at: 10s, pause: n2 }
horizon: 20s
