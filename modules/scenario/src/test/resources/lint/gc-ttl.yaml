scenario: versions that are kept for less than a second
clusters: { e: { nodes: 3 } }
horizon: 5s
timings: { gc_ttl: 500ms }
