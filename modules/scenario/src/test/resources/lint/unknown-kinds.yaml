scenario: kinds of event that there are not
clusters: { e: { nodes: 3 } }
horizon: 5s
timeline:
  - { when: event(lease.aquired), kill: n1 }
expect:
  sometimes: [event(raft.elected)]
  overall: { count(breaker.triped): 0, count(fault.host.kill): 1 }
