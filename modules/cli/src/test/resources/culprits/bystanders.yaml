scenario: a slow disk, a bystander load and a bystander cluster
clusters: { east: { nodes: 3, storage: heap }, harmless: { nodes: 3, storage: heap } }
load:
  kv: { cluster: east, workload: kv, clients: 3, rate: 20/s, read_percent: 0 }
  harmless: { cluster: harmless, workload: bank, clients: 2, rate: 10/s, model: closed }
timeline:
  - { at: 1s, id: culprit, slow_disk: { node: east.all_nodes, sync: 300ms }, for: 1s }
horizon: 4s
expect: { overall: { kv.max: < 100ms } }
