scenario: a budget that makes no step wait hides no mistake
clusters:
  east: { nodes: 3 }
timeline:
  - { at: 1s, kill: n1 }
  - { at: 2s, drain: n1 }
horizon: 10s
budget: { safety_only: true }
