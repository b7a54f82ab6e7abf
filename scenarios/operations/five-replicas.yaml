# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a table grows from 3 to 5 replicas, then loses a region
description: >-
  The table begins with three replicas in eu-west. A new zone gives it five: two there, two in us-east and one in us-west.
  Then eu-west loses power. Three of five replicas are left, so the table is back within seconds.

clusters:
  east:
    nodes: 6
    regions: [eu-west, us-east, us-west]
    localities:
      n6: { region: eu-west, zone: eu-west-c }
    storage: heap
    virtual_clusters:
      main: { ranges: 2 }
    zone_configs:
      main.kv: { constraints: "[+region=eu-west]" }

load:
  kv: { workload: kv, region: us-east, clients: 4, rate: 10/s, read_percent: 50, keys: 100, timeout: 15s }

timeline:
  - at: 2s
    id: grow
    sql:
      virtual_cluster: main
      statement: >-
        ALTER TABLE kv CONFIGURE ZONE USING num_replicas = 5,
        constraints = '{+region=eu-west: 2, +region=us-east: 2, +region=us-west: 1}'
  - { at: 20s, id: lost, power_off: { node: region(eu-west) } }

horizon: 45s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  as_written:
    always: [zones_obeyed]
    # Each of the two ranges gets three replicas outside eu-west.
    before lost: { snapshot_sent: at least 6, kv.errors: 0 }
    within 15s of lost: { kv.errors: 0, kv.max: < 2s }
