# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a node dies with its data
description: >-
  How long is the cluster exposed after a node dies? It waits five minutes for the node, and then copies its replicas at the snapshot
  rate. Here the node has 3 GB; docs/drills.md has the command for 500 GB.

clusters:
  east:
    nodes: 6
    zones_per_region: 1
    storage: heap
    virtual_clusters:
      main: { data: 6GB }

load:
  app: { workload: kv, clients: 2, rate: 1/s }

timeline:
  - { at: 10s, id: dies, wipe: n6 }
  - { at: 450s, id: deadline, mark: deadline }

horizon: 455s

expect:
  always: [zones_obeyed]
  overall: { underreplicated_time: "> 315s", ranges_without_quorum: 0, app.availability: at least 98% }
  after deadline: { underreplicated_time: 0s }
