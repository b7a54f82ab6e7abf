# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: how long a drain has to wait for the load balancer
description: >-
  A draining node reports that it is not ready, waits, and then refuses connections. The balancer needs three failed health checks,
  one every 2 s, to take it out. Clients see errors if the wait is shorter than that. To find the shortest safe wait, run:
  biplane sweep scenarios/operations/drain-wait.yaml --vary 'virtual_clusters.main.settings."server.shutdown.initial_wait"=0s..9s'

clusters:
  east:
    nodes: 3
    storage: heap
    virtual_clusters: { main: { settings: { server.shutdown.initial_wait: 8s } } }

# A connection takes several round trips, so operations are due before it is open.
network: { clients: 20ms }

balancer: { check_interval: 2s, redispatch: false }

load:
  kv: { workload: kv, clients: 12, rate: 150/s, read_percent: 95 }

timeline:
  - { at: 1s, id: drain-n3, drain: n3 }

horizon: 14s

expect:
  sometimes: [drained]
  overall: { kv.errors: 0 }
