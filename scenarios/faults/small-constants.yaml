# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: nodes lose their power while logs are cut and snapshots are sent
description: >-
  With the usual constants a log is cut and a journal compacted once in thousands of writes, and few runs meet that. Here a log is cut
  after 20 entries, a journal has a snapshot every 5 events, files are written anew early, and snapshots come in small parts. So in
  each run a node replays a compacted journal and catches up by a snapshot. Nothing acknowledged is lost.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

buggify: log.cut_early, journal.snapshot_early, records.rewritten_early, snapshot.small_parts

load:
  kv: { workload: kv, clients: 6, rate: 40/s, read_percent: 30, keys: 200, timeout: 30s }

timeline:
  - { every: 5s..6s, between: [1s, 7s], id: powerless, power_off: follower(main.kv), for: 2s..3s }

warmup: 0s
horizon: 16s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [snapshot_sent]
