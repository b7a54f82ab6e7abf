scenario: details of what does not happen
clusters: { east: { nodes: 3 } }
timeline:
  - { at: 1s, slow_network: { from: n1, reorder_by: 50ms } }
  - { at: 2s, slow_network: { from: n2, undetected: 50% } }
