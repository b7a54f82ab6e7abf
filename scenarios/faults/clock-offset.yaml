# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a clock is ahead, within what the cluster promises to bear
description: >-
  One node's clock is 200 ms ahead, max_offset is 500 ms. Times that it gives lie in the others' future: who reads there cannot know which came
  first, and reads again later. Hybrid clocks follow each other with each message, so that happens to gateways that have no replica and hear
  less. No answer is wrong.

clusters:
  east:
    nodes: 6
    storage: heap
    replicas: { main.kv: [n1, n2, n3] }
    virtual_clusters:
      main: { ranges: 2 }

# Clocks that stand off from the beginning would put reads in doubt before the step.
clocks: { offset: 0s }

load:
  kv: { workload: kv, clients: 12, rate: 90/s, read_percent: 20, span_percent: 40, keys: 2000 }

timeline:
  - { at: 2s, id: ahead, clock_jump: { node: leaseholder(main.kv), by: 200ms }, for: 5s }

warmup: 0s
horizon: 9s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv), span_counts(kv)]
  overall: { kv.errors: 0, kv.max: < 500ms, clock_stopped: 0 }
  as_written:
    during ahead: { read_uncertain: ">= 30" }
