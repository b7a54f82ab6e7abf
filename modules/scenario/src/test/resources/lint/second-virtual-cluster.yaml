scenario: two virtual clusters where one is allowed
clusters:
  east:
    one_virtual_cluster: true
    virtual_clusters: { main: {}, second: {} }
horizon: 1s
