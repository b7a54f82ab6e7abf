scenario: a step waits for a fault that nothing ends
horizon: 8s
clusters: { east: { nodes: 3 } }
timeline:
  - { at: 1s, id: jump, clock_jump: { node: n1, by: 100ms } }
  - { after: jump, drain: n2 }
  # One mistake, not one for each firing.
  - { every: 1s, between: [1s, 20s], pause: n3, for: 500ms }
