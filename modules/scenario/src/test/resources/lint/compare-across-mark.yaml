scenario: a compared time lies on both sides of the mark
horizon: 9s
clusters: { e: { nodes: 3 } }
timeline:
  - { at: 2s, mark: m }
  - { at: 1s, id: p, pause: n1, for: 10ms..100ms }
from: m
compare: { timeline.p.at: [1s, 3s] }
