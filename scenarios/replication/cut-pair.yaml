# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: one node of the standby cannot reach one node of the primary for five minutes
description: >-
  Each node of the primary streams the ranges whose leases it holds to one node of the standby. The replicated time is the minimum over all of
  them, so one cut link stops it. The primary's clients notice nothing, and the standby catches up afterwards.

clusters:
  east: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 3 } } }
  west: { nodes: 3, storage: heap }

streams:
  dr: { from: east.main, to: west.main }

load:
  kv: { cluster: east, workload: kv, clients: 2, rate: 2/s, read_percent: 20, keys: 100 }

timeline:
  - { at: 30s, id: cut, partition: [east.n2, west.n2], for: 5m }
  # A job pauses itself after about three minutes without progress.
  - { after: cut, id: resume, resume_stream: dr }

horizon: 7m

expect:
  always: [no_lost_writes(kv)]
  overall: { kv.errors: 0 }
  during cut: { dr.lag: "> 3m" }
  # The default timers add up to 31 s.
  within 1m of resume: { dr.lag: < 32s }
