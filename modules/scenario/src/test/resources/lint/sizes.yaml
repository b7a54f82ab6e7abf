scenario: sizes a load cannot have
clusters: { e: { nodes: 3 } }
load:
  kv: { workload: kv, value_size: 8B }
  big: { workload: kv, value_size: 17MiB }
  bank: { workload: bank, keys: 5, rate: 0/s }
