scenario: ranges below the minimum size
clusters:
  east:
    nodes: 3
    zone_configs:
      main: { range_max_bytes: 4KiB }
load:
  kv: { workload: kv, rate: 10/s }
