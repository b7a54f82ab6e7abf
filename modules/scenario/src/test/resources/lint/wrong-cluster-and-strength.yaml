scenario: what would hit another cluster, heal nothing, or be beyond the kernel
clusters: { e: { nodes: 3 }, w: { nodes: 3 } }
load: { kv: { workload: kv, cluster: e } }
timeline:
  - { at: 1s, crash_sql_server: { node: w.any_node, virtual_cluster: e.main } }
  - { at: 2s, stall_actor: { node: w.n1, actor: replica(e.main.kv) }, for: 1s }
  - { at: 3s, isolate: e.n1 }
  - { at: 4s, heal: isolate }
  - { at: 5s, clock_skew: { node: e.n2, drift: -1000000ppm }, for: 1s }
  - { at: 6s, slow_cpu: { node: e.n3, factor: 1000001 }, for: 1s }
