scenario: replicas on nodes that cannot have them
clusters:
  east:
    nodes: 5
    spare_nodes: 1
    virtual_clusters: { main: { ranges: 4 } }
    replicas:
      main.kv: [n1, n2, n9]
      main.kv/1: [n1, n2]
      main.kv/2: [n1, n2, n2]
      main.kv/3: { nodes: [n1, n2, n3], lease: n4 }
      main.kv/4: [n1, n2, n6]
      main.kv/5: [n1, n2, n3]
      main.kw: [n1, n2, n3]
      maim.kv: [n1, n2, n3]
      system.liveness: [n1, n2, n3]
      system.kv: [n1, n2, n3]
      main.system: [n1, n2, n3]
load:
  kv: { workload: kv }
