scenario: zones that CONFIGURE ZONE would refuse
clusters:
  east:
    zone_configs:
      main: { num_replicas: 2, constraints: "[+region=us-eats]" }
      main.kv: { num_replicas: 3, lease_preferences: "[[+zone=us-east-a]]" }
      main.kw: { num_replicas: 3 }
      other: { num_replicas: 3 }
      system: { num_replicas: 5 }
load:
  kv: { workload: kv }
