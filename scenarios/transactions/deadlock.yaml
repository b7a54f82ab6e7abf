# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: three transactions deadlock over three nodes
description: >-
  Three rows lie on three nodes. Three statements each lock one row and then update the next, so no node sees the
  whole cycle. One transaction is aborted and retried inside the server, and all three commit.

clusters:
  east:
    nodes: 3
    storage: heap
    replicas:
      main.bank/1: { nodes: [n1, n2, n3], lease: n1 }
      main.bank/2: { nodes: [n1, n2, n3], lease: n2 }
      main.bank/3: { nodes: [n1, n2, n3], lease: n3 }
    virtual_clusters:
      main: { ranges: 3 }

# Slow links, so that each statement has its first lock before another one asks for it.
network: { within_zone: 5ms, between_zones: 5ms }

# The load only supplies the table: accounts 0, 1 and 2, one per range.
load:
  bank: { workload: bank, clients: 1, rate: 5/s, accounts: 3, until: 500ms }

timeline:
  - at: 1s
    id: first
    sql:
      virtual_cluster: main
      statement: UPDATE bank SET balance = balance WHERE id = (SELECT (id + 1) % 3 FROM bank WHERE id = 0 FOR UPDATE) RETURNING id
      rows: ["1"]
  - at: 1s
    id: second
    sql:
      virtual_cluster: main
      statement: UPDATE bank SET balance = balance WHERE id = (SELECT (id + 1) % 3 FROM bank WHERE id = 1 FOR UPDATE) RETURNING id
      rows: ["2"]
  - at: 1s
    id: third
    sql:
      virtual_cluster: main
      statement: UPDATE bank SET balance = balance WHERE id = (SELECT (id + 1) % 3 FROM bank WHERE id = 2 FOR UPDATE) RETURNING id
      rows: ["0"]

warmup: 0s
horizon: 5s

expect:
  always: [bank_total(bank)]
  during first: { duration: < 2s }
  during second: { duration: < 2s }
  during third: { duration: < 2s }
  as_written:
    overall: { deadlock: 1 }
