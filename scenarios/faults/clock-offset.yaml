# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a clock is ahead, within what the cluster promises to bear
description: >-
  One node's clock is 200 ms ahead, max_offset is 500 ms. Times that it gives lie in the others' future: who reads there cannot know which came
  first, and reads again later. That is seldom, as hybrid clocks follow each other with each message, and no answer is wrong.

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters:
      main: { ranges: 2 }

load:
  kv: { workload: kv, clients: 9, rate: 90/s, read_percent: 20, span_percent: 40, keys: 2000 }

timeline:
  - { at: 2s, id: ahead, clock_jump: { node: leaseholder(main.kv), by: 200ms }, for: 5s }

warmup: 0s
horizon: 9s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv), span_counts(kv)]
  overall: { kv.errors: 0, kv.max: < 500ms, clock_stopped: 0 }
