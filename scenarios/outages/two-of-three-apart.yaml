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

load:
  kv: { workload: kv, clients: 6, rate: 50/s, read_percent: 50, keys: 100, timeout: 20s }

timeline:
  - { at: 5s, id: apart, partition: { between: [[leader(main.kv)], [follower(main.kv)]] }, for: 30s }

horizon: 42s

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  # Each of the cluster's ranges may change its leader once.
  during apart: { kv.unavailable: < 12s }
  within 4s of apart: { kv.errors: 0 }
  as_written:
    during apart: { leader_changed: < 8 }
