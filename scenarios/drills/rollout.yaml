# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a rolling upgrade on Kubernetes
description: >-
  Is a grace period of 60 s enough, and what happens without wait_for_replication? Each drain waits 8 s for the load balancer,
  and then up to 60 s for the clients to close their connections. Node n1 is down when the rollout begins. See docs/drills.md.

clusters:
  east:
    nodes: 3
    storage: heap
    version: "25.2"
    background: { cpu: 60% }
    virtual_clusters:
      main:
        ranges: 3
        settings: { server.shutdown.initial_wait: 8s, server.shutdown.connections.timeout: 60s }

load:
  app: { workload: kv, clients: 6, rate: 5/s, read_percent: 50 }

timeline:
  - { at: 2s, id: repair, kill: n1, for: 100s }
  - { at: 20s, id: upgrade, rollout: { version: "25.4", grace: 90s, wait_for_replication: true } }

horizon: 370s

variants:
  grace-90s: {}
  grace-60s: { timeline.upgrade.rollout.grace: 60s, horizon: 340s }
  no-wait: { timeline.upgrade.rollout.wait_for_replication: false, horizon: 285s }

strict: true

expect:
  during upgrade with grace-90s: { drained: 3, app.errors: 0, app.unavailable: < 1s }
  during upgrade with grace-60s: { drained: 0, app.unavailable: "> 1s" }
  during upgrade with no-wait: { ranges_without_quorum: "> 0", app.unavailable: "> 2s" }
