scenario: decommissions that cannot be refused as they say
clusters: { east: { nodes: 3 } }
timeline:
  - { at: 1s, decommission: { node: n3, expect_error: "55000" } }
  - { at: 2s, decommission: { node: n3, checks: skip, expect_error: ranges blocking } }
