scenario: two values in one virtual cluster
clusters:
  e:
    virtualized: false
    virtual_clusters:
      a: { settings: { server.shutdown.initial_wait: 1s } }
      b: { settings: { server.shutdown.initial_wait: 2s } }
