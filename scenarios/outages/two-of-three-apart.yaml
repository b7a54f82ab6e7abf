# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: of three replicas two do not see each other
description: >-
  The third one sees both. A follower that does not hear the leader stands for election again and again; with plain Raft it
  wins each time by a higher term, and so does the old leader after it, for as long as the link is down. Pre-vote and the
  leader's own check of its quorum end that: who still hears a leader helps nobody to replace it. Source: "A Byzantine failure
  in the real world", the report of a large content delivery network about six hours of elections.

clusters:
  east:
    nodes: 3
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }
    # Both reach the liveness range. What happens if the leaseholder does not is in lease-liveness-link.yaml.
    replicas:
      main.kv: { nodes: [n1, n2, n3], lease: n1 }
      system.liveness: { nodes: [n1, n2, n3], lease: n3 }

load:
  kv: { workload: kv, clients: 6, rate: 50/s, read_percent: 50, keys: 100, timeout: 20s }

timeline:
  - { at: 5s, id: apart, partition: { between: [n1, n2] }, for: 30s }

horizon: 42s

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  during apart: { kv.unavailable: < 12s }
  within 4s of apart: { kv.errors: 0 }
  as_written:
    during apart: { leader_changed: 0, kv.unavailable: < 500ms }
