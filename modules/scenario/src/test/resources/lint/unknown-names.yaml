scenario: names that refer to nothing
clusters:
  east:
    nodes: 5
    virtual_clusters: { main: { ranges: 4 }, system: {} }
    localities: { n7: { region: us-east } }
load:
  kv: { workload: kv, virtual_cluster: mian, clients: 4 }
  bank: { workload: bank }
timeline:
  - at: 5s
    drain: { node: n9 }
  - at: 10s
    kill: leaseholder(main.bnak)
  - at: 15s
    kill: leader(main.bank/9)
  - at: 20s
    isolate: gateway(bank-99)
  - at: 25s
    isolate: region(us-west)
  - at: 30s
    crash_sql_server: { node: n1, virtual_cluster: second }
  - after: drian-n9
    restart: n1
  - at: 35s
    heal: cut
  - when: finalized(mein)
    restart: n2
