# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a changefeed during a rolling restart
description: >-
  How far does a feed lag, and how many duplicates come, while each node is drained and restarted? Each drain sends the feed back to its checkpoint,
  which is up to 36 s old, and the wait before a retry doubles. See docs/changefeeds.md.

clusters:
  east:
    nodes: 3
    storage: heap
    version: "25.2"
    virtual_clusters:
      main: { ranges: 3 }

load:
  kv: { workload: kv, clients: 3, rate: 5/s, read_percent: 0, keys: 100 }

timeline:
  - { at: 0s, id: feed, sql: { virtual_cluster: main, statement: "CREATE CHANGEFEED FOR kv INTO 'kafka://broker:9092' WITH updated, resolved" } }
  - { at: 50s, id: restart, rollout: {} }

horizon: 95s

expect:
  before restart: { changefeed.lag: < 37s, changefeed.delay: < 1s, changefeed.duplicates: 0 }
  during restart: { changefeed.restarts: at least 2, changefeed.duplicates: "> 100", changefeed.delay: "> 5s" }
  overall: { changefeed.duplicates: < 500, changefeed.delay: < 25s, changefeed.lag: < 60s, kv.errors: 0 }
