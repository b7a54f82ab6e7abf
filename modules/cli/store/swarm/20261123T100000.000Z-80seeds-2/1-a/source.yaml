# with --swarm
scenario: next to nothing
clusters: { e: { nodes: 1, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
horizon: 100ms
