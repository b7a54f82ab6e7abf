# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a client disappears amid a transaction
description: >-
  Nobody tells the server, so the session stays open. A drain waits for it as long as
  server.shutdown.transactions.timeout says, unless the session has been idle in its transaction for too long before.

clusters:
  east:
    nodes: 5
    storage: heap
    virtual_clusters:
      main: { ranges: 4, settings: { sql.defaults.idle_in_transaction_session_timeout: 0s } }

load:
  kv: { workload: kv, clients: 8, rate: 50/s, keys: 100 }

compare: { clusters.east.virtual_clusters.main.settings."sql.defaults.idle_in_transaction_session_timeout": [0s, 2s] }

timeline:
  - { at: 1s, id: vanish, abandon_transaction: { node: n3, statement: "SELECT v FROM kv WHERE k = 1" } }
  - { after: vanish, wait: 3s, id: leave, drain: n3 }

warmup: 0s
horizon: 20s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during leave: { kv.errors: 0 }
  during leave with sql.defaults.idle_in_transaction_session_timeout=0s: { duration: "> 10s" }
  during leave with sql.defaults.idle_in_transaction_session_timeout=2s: { duration: < 5s }
  as_written:
    # Where support is asked for late, a lease goes.
    overall: { kv.errors: 0, kv.max: < 1s }
