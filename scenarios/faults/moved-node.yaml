# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a node comes back under another address
description: >-
  The disk of n3 is put into another machine. The others learn by gossip where the node is now, and its replicas count again: when a second
  node dies, there is still a quorum.

clusters:
  east:
    nodes: 3
    spare_nodes: 1
    version: "25.2"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n1 } }

# The old machine goes dark without a word: its clients wait until they give up, and go elsewhere once the balancer has marked it down.
load:
  kv: { workload: kv, clients: 6, rate: 20/s, read_percent: 50, keys: 20, timeout: 8s }

timeline:
  - { at: 1s, id: moves, move_node: { node: n3, to: n4 } }
  - { at: 12s, id: second, kill: n2 }

warmup: 0s
horizon: 20s

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [event(node.moved)]
  after second: { kv.write.unavailable: < 7s }
  as_written:
    after second: { kv.errors: < 3 }
