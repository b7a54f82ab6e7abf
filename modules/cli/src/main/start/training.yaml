# Run once at the end of a build, so that the virtual machine archives the classes that a run needs.
# It touches what most scenarios touch: both kinds of lease, clients of two kinds, flows, faults, a drain, a restart,
# every report. What it measures is of no interest.
scenario: training for the archive of classes
clusters:
  east:
    nodes: 4
    version: "24.1"
    virtual_clusters:
      main: { ranges: 4 }
load:
  kv: { virtual_cluster: main, workload: kv, clients: 4, rate: 60/s, read_percent: 50, span_percent: 5, keys: 40, timeout: 10s }
  bank: { virtual_cluster: main, workload: bank, clients: 2, rate: 20/s, accounts: 10, timeout: 10s }
timeline:
  - { at: 2s, id: leave, drain: { node: n3 } }
  - { at: 6s, restart: { node: n3 } }
  - { at: 7s, id: moves, transfer_lease: { range: main.kv, to: n2 } }
  - { at: 8s, id: crash, kill: { node: leaseholder(main.kv) }, for: 3s }
  - { at: 13s, id: apart, partition: { between: [[n1], [others]] }, for: 1s }
horizon: 17s
compare: { clusters.east.version: ["24.1", "25.2"] }
expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv), bank_total(bank), span_counts(kv)]
  sometimes: [lease_acquired]
  within 5s of crash: { kv.p99: < 2x before }
  overall: { kv.unavailable: < 40s }
