# The run from which Java makes the AOT cache. It touches what most scenarios touch: both kinds of lease,
# two workloads, faults, a drain, a restart and every report. It runs after every build, so keep it small.
scenario: training for the AOT cache
clusters:
  east:
    nodes: 3
    version: "24.1"
    virtual_clusters:
      main: { ranges: 2 }
load:
  kv: { virtual_cluster: main, workload: kv, clients: 2, rate: 10/s, read_percent: 50, span_percent: 10, keys: 10, timeout: 10s }
  bank: { virtual_cluster: main, workload: bank, clients: 1, rate: 2/s, accounts: 4, timeout: 10s }
timeline:
  - { at: 2s, id: moves, transfer_lease: { range: main.kv, to: n2 } }
  - { at: 4s, id: leave, drain: { node: n3 } }
  - { after: leave, id: back, restart: { node: n3 } }
  - { after: back, id: crash, kill: { node: leaseholder(main.kv) }, for: 1s }
  - { after: crash, id: apart, partition: { between: [[n1], [others]] }, for: 500ms }
horizon: 20s
compare: { clusters.east.version: ["24.1", "25.2"] }
expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv), bank_total(bank), span_counts(kv)]
  sometimes: [lease_acquired]
  within 1s of moves: { kv.p99: < 5x before }
  overall: { kv.unavailable: < 40s }
