# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: struck commits
description: >-
  Connections fail at commits. A client that gets 40001 runs its transaction again. After a reset connection or 40003
  it cannot know whether its write was applied, and the checks allow both.

clusters:
  east: { nodes: 3, storage: heap }

load:
  kv: { workload: kv, clients: 4, rate: 60/s, read_percent: 70, keys: 3 }
  lists: { workload: append, clients: 3, rate: 20/s }

timeline:
  - { at: 1s, id: retried, fail_first_write: lists, for: 200ms }
  - { at: 1500ms, fail_commit: lists }
  - { at: 2s, id: lost, lose_commit_reply: {}, for: 400ms }
  - { at: 3s, drop_before_commit: {}, for: 400ms }
  - { at: 4s, id: hidden, ambiguous_commit: {}, for: 400ms }
  - { at: 5s, ambiguous_rollback: {}, for: 400ms }

warmup: 0s
horizon: 6s

expect:
  always: [raft_safety, single_leaseholder, no_lost_writes(kv), linearizable(kv), serializable(lists)]
  during retried: { lists.errors: 0 }
  during lost: { kv.errors: "> 0" }
  during hidden: { kv.errors: "> 0" }
