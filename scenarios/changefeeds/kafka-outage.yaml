# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: an hour without Kafka
description: >-
  The feed retries with a growing wait, and its high-water mark stands still. Its protected timestamp keeps the versions, though their TTL is
  10 minutes. When Kafka is back, the next retry delivers them all. One node keeps the hour cheap. See docs/changefeeds.md.

timings: { gc_ttl: 10m }

clusters:
  east:
    nodes: 1
    storage: heap
    version: "25.2"
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 1, rate: 0.2/s, read_percent: 0, keys: 20 }

timeline:
  - { at: 0s, id: feed, sql: { virtual_cluster: main, statement: "CREATE CHANGEFEED FOR kv INTO 'kafka://broker:9092' WITH updated, resolved" } }
  - { at: 55s, id: outage, kill: kafka, for: 1h }

horizon: 63m

expect:
  during outage: { changefeed.messages: 0, changefeed.restarts: at least 10, changefeed.lag: "> 1h" }
  after outage: { changefeed.messages: "> 720", changefeed.duplicates: < 20 }
  overall: { changefeed.delay: < 70m, kv.errors: 0 }
