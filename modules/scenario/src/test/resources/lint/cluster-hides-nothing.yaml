scenario: mistakes in the cluster hide neither each other nor names that do not exist elsewhere
clusters:
  east:
    nodes: 3
    version: "99.9"
    replication: 5
    localities: { n4: { region: us-east }, n99999999999: { region: us-east } }
    settings: { kv.snapshot_rebalence.max_rate: 1MiB }
    virtual_clusters:
      main: { rnges: 3 }
      system: { ranges: 2 }
load:
  kv: { virtual_cluster: main, workload: kv, clients: 4, rate: 100/s }
  bank: { virtual_cluster: mian, workload: bank, clints: 4 }
timeline:
  - at: 5s
    kill: { node: n9 }
  - at: 6s
    crash_sql_server: { virtual_cluster: mian, node: n99999999999 }
  - at: 7
    drain: { node: n8 }
  - after: nobody
    wait: soon
    kill: { node: n7, fro: 2s }
horizon: 20s
