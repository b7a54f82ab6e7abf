# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: a backup whose first read comes after the TTL, for mutants
description: The job first creates its folder, and the object store takes longer for that than old versions are kept.

clusters:
  east:
    nodes: 3
    storage: heap
    zone_configs:
      main: { gc.ttlseconds: 2 }

object_store: { latency: 5s }

load:
  kv: { workload: kv, clients: 1, rate: 10/s, read_percent: 0, keys: 5 }

timeline:
  - { at: 3s, backup: s3://backups/main }

warmup: 0s
horizon: 32s
