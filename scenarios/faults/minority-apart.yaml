# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a minority of the nodes is cut off
description: >-
  Two of five nodes, drawn from the seed, see each other and nobody else. The three others have a copy of everything and a majority:
  they take over what the two held. Clients of the two wait, and are served when the network is whole again.

clusters:
  east:
    nodes: 5
    version: "25.2"
    storage: heap
    replication: 5
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 10, rate: 40/s, read_percent: 50, keys: 20, timeout: 30s }

timeline:
  - { at: 2s, id: apart, partition: { between: [[any_minority], [others]] }, for: 12s }

warmup: 0s
horizon: 18s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  # A leader lease is taken over within 6.7 s; connections to the two are given up after 6 to 7 s.
  during apart: { kv.unavailable: < 8s }
  overall: { kv.errors: 0 }
  as_written:
    # Clients of the two wait for the whole of the cut.
    overall: { kv.max: at least 11s }
