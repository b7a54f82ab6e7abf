scenario: rows of what is refused
clusters: { e: { nodes: 3 } }
timeline:
  - { at: 1s, sql: { statement: "SELECT 1/0", rows: [["1"]], expect_error: "22012" } }
