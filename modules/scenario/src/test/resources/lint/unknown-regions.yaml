scenario: regions that have no node, and pairs that are none
clusters:
  east: { nodes: 3, regions: [us-east, us-west, eu-west] }
network:
  region_pairs:
    us-east: { us-west: 30ms, eu-wset: 40ms, us-east: 1ms }
    us-west: { us-east: 35ms }
    asia: { eu-west: 90ms }
    eu-west: { us-west: 70 }
load:
  kv: { workload: kv, region: us-eats }
