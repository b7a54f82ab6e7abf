# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: pgbench's three transactions keep their sums while a node dies
description: >-
  The scripts beside this file also run under pgbench itself (docs/sql-workloads.md). Each second, and at the end, the balances of
  accounts, tellers and branches must equal what the history has booked.

clusters:
  east: { nodes: 3, storage: heap }

setup: [schema.sql]

load:
  pgbench:
    workload: sql
    clients: 4
    rate: 15/s
    max_tries: 10
    scripts: { tpcb-like.sql: 1, simple-update.sql: 1, select-only.sql: 1 }

timeline:
  - { at: 3s, id: crash, kill: leaseholder(main.pgbench_accounts), for: 5s }

horizon: 12s

expect:
  always:
    - name: accounts
      sql: SELECT (SELECT sum(abalance) FROM pgbench_accounts) = (SELECT coalesce(sum(delta), 0) FROM pgbench_history)
      every: 1s
    - name: tellers and branches
      sql: >-
        SELECT (SELECT sum(tbalance) FROM pgbench_tellers) - booked, (SELECT sum(bbalance) FROM pgbench_branches) - booked
        FROM (SELECT coalesce(sum(delta), 0) AS booked FROM pgbench_history WHERE script = 'tpcb-like') AS h
      rows: [[0, 0]]
      every: 1s
  overall: { pgbench.tpcb-like.operations: "> 30", pgbench.unavailable: < 8s }
