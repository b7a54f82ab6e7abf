# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a cluster is lost and restored elsewhere
description: >-
  Cluster east backs up to the object store, and then loses every disk. Cluster west restores the latest backup, although the store
  fails for two seconds meanwhile. It gets the rows as of that backup: later writes are lost.

clusters:
  east: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 2 } } }
  west: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } }

load:
  bank: { cluster: east, workload: bank, clients: 4, rate: 40/s, accounts: 20, until: 6s }

timeline:
  - { at: 2s, id: full, backup: { virtual_cluster: east.main, into: s3://backups/main } }
  - { at: 5s, id: latest, backup: { virtual_cluster: east.main, into: s3://backups/main, incremental: true } }
  - { at: 7s, id: lost, wipe: east.all_nodes }
  - { at: 8s, id: back, restore: { virtual_cluster: west.main, from: s3://backups/main } }
  - { at: 8200ms, object_store_outage: {}, for: 2s }
  - { after: back, sql: { virtual_cluster: west.main, statement: "SELECT count(*) FROM bank", rows: [[20]] } }

horizon: 16s

expect:
  always: [cluster_isolation, restores_equal]
  during back: { duration: < 6s }
