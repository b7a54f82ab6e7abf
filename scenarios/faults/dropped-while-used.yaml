# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a virtual cluster is dropped while it is used
description: >-
  While its service runs it cannot be dropped. Once that is stopped its sessions end everywhere, its clients are refused, and its
  neighbour notices nothing.

clusters:
  east:
    nodes: 5
    storage: heap
    virtual_clusters:
      main: { ranges: 4 }
      second: { ranges: 2 }

load:
  kv: { workload: kv, clients: 8, rate: 50/s, keys: 100 }
  other: { virtual_cluster: second, workload: kv, clients: 8, rate: 50/s, keys: 100, default_checks: false }

timeline:
  - { at: 4s, id: too-early, sql: { statement: "DROP VIRTUAL CLUSTER second", expect_error: "55000" } }
  - { at: 5s, id: stop, sql: "ALTER VIRTUAL CLUSTER second STOP SERVICE" }
  - { at: 9s, id: drop, sql: "DROP VIRTUAL CLUSTER second" }
  - { at: 11s, id: gone, sql: { statement: "DROP VIRTUAL CLUSTER second", expect_error: "does not exist" } }

warmup: 0s
horizon: 14s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  before stop: { other.errors: 0 }
  overall: { kv.errors: 0, other.errors: at least 100 }
  as_written:
    overall: { kv.max: < 100ms }
