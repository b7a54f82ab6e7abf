scenario: malformed zones
clusters:
  east:
    zone_configs:
      main: { constraints: "region=us-east", gc.ttlseconds: -1, replicas: 3 }
      main.kv: { constraints: [+region=us-east] }
      main.kv/1: { num_replicas: 3 }
load:
  kv: { workload: kv }
