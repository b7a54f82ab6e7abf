scenario: the id of a step is compared
horizon: 9s
clusters: { e: { nodes: 3 } }
timeline: [{ id: k, every: 2s, between: [1s, 6s], pause: n1, for: 1s }]
compare: { timeline.k.id: [a, b] }
