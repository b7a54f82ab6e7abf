# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a standby beside backups
description: >-
  What are RPO and RTO of a standby, beside those of backups? Cluster east has two virtual clusters of one size, and is lost. West has a
  standby of the first, and restores the second. Here each has 2 GB; docs/drills.md has the command for 2 TB and hourly backups.

clusters:
  east:
    storage: heap
    virtual_clusters:
      streamed: { data: 2GB }
      saved: { data: 2GB, full_backup: s3://backups/saved }
  west:
    storage: heap
    virtual_clusters: { saved: {} }

disk: { bandwidth: 1000MiB/s, iops: 16000 }
object_store: { bandwidth: 2GB/s }
network: { between_clusters: 30ms ± 3ms }

streams:
  dr: { from: east.streamed, to: west.streamed, starts_complete: true }

load:
  streamed: { cluster: east, virtual_cluster: streamed, workload: kv, clients: 1, rate: 0.5/s, read_percent: 0 }
  saved: { cluster: east, virtual_cluster: saved, workload: kv, clients: 1, rate: 0.5/s, read_percent: 0 }

timeline:
  - { at: 10s, id: hourly, backup: { virtual_cluster: east.saved, into: s3://backups/saved, incremental: true } }
  - { at: 60s, id: lost, wipe: east.all_nodes }
  - { when: streamed.unavailable > 60s, id: switch, failover: { stream: dr, clients: { dns_ttl: 30s } } }
  - { after: switch, id: back, restore: { virtual_cluster: west.saved, from: s3://backups/saved, load: saved, clients: { dns_ttl: 30s } } }

horizon: 180s

strict: true

expect:
  always: [standby_equal, restores_equal]
  overall: { dr.rpo: < 40s, dr.rto: < 2m, back.rpo: "> 40s", back.rto: < 80m }
