scenario: A leaseholder dies

clusters:
  east:
    nodes: 5
    storage: heap
    virtual_clusters: { shop: { ranges: 1 } }
    replicas: { shop.stock: [n5, n1, n3] }

load:
  stock: { virtual_cluster: shop, workload: kv, clients: 20, rate: 30/s, read_percent: 50, keys: 100, timeout: 20s }

lesson:
  steps:
    - title: Three copies, one in charge
      explain: >
        The database cuts its tables into pieces called ranges. The shop's table `stock` is one range, with copies on n1, n3 and n5. The copies are
        called replicas.

        The replicas agree on writes with an algorithm called Raft. They elect a leader, which sends each write to the others, the followers. A write
        is committed once two of the three have it on disk.

        Asking two replicas for every read would be slow. So the leader also holds a lease: a promise by the others that, for the next few seconds,
        nobody else will serve this range. This leaseholder answers reads on its own, and keeps renewing the lease.

    - title: What a copy costs
      explain: >
        Let us see who holds the lease, and time the shop's reads and writes while all is well.
      predict:
        question: How long does a typical write take?
        choices:
          Less than 20 ms: < 20ms
          20 to 200 ms: < 200ms
          Longer: at least 200ms
      act:
        - measure: 4s
      reveal:
        - { label: Median write, value: stock.write.p50, expect: < 20ms }
        - { label: Median read, value: stock.read.p50, expect: < 20ms }
        - { label: Node with the lease, value: node(leaseholder(shop.stock)), expect: n5 }
      conclude: >
        A write also waits for a second replica and its disk, which a read does not. Between nearby machines, both take only milliseconds.

    - title: A follower dies
      id: follower
      explain: >
        We kill n3, a follower, without warning. The range is left with two of its three replicas.

        Watch the throughput chart. Afterwards n3 is restarted, and catches up on the writes that it missed.
      predict:
        question: For how long does the shop get no answers?
        choices:
          Less than a second, if at all: < 1s
          A few seconds: < 10s
          Until n3 is back: at least 10s
      speed: 4
      act:
        - '\fault kill: n3, for: 10s'
        - until: over
        - wait: 14s
      reveal:
        - { label: Longest time without an answer, value: stock.unavailable, expect: < 1s }
      conclude: >
        Two of three are still a majority. The leader never waits for the slower follower anyway, so it does not matter that this one is dead.

    - title: The leaseholder dies
      explain: >
        Now the hard case. We write one row, wait for the database to confirm it, and kill the leaseholder in the same instant.

        It stays dead. Again two of three replicas are left.
      predict:
        question: For how long does the shop get no answers?
        choices:
          Less than a second, as before: < 1s
          A few seconds: < 12s
          Until someone restarts the node: at least 12s
      act:
        - { in: shop, type: "UPSERT INTO stock VALUES (424242, 'last words')" }
        - '\fault kill leaseholder(shop.stock)'
        - wait: 12s
      reveal:
        - { label: Longest time without an answer, value: stock.unavailable, expect: at least 1s }
        - { label: Slowest operation, value: stock.max, expect: < 12s }
        - { label: Errors, value: stock.errors }
        - { label: Node with the lease now, value: node(leaseholder(shop.stock)) }
        - { label: Longest time without an answer when a follower died, value: stock.unavailable, of: follower }
      conclude: >
        The survivors had promised not to serve the range while the lease lasts. For all they know, the leaseholder is only cut off and still answers
        reads. So they waited for the lease to expire, and then elected a new leader, which took the lease.

        Clients mostly saw a pause: the database held their statements and retried them. In the charts, look for the gap in throughput, and the burst
        of slow operations after it.

    - title: Did the last write survive?
      explain: >
        The node that confirmed our row is dead, and so is its disk as far as the others can tell.
      predict:
        question: Is the row there?
        choices:
          "Yes": 1
          No, it died with the leaseholder: 0
      act:
        - { in: shop, type: SELECT count(*) FROM stock WHERE k = 424242, id: row }
      reveal:
        - { label: Rows found, value: result(row), expect: 1 }
      conclude: >
        That was no luck. The write was confirmed only when two replicas had it, so at least one survivor did. And Raft elects no leader that lacks a
        committed write.

        A crash costs you seconds, but no confirmed data.

  exercise:
    task: >
      Bring n5 back, and make it the leaseholder of `shop.stock` again. Do it without another crash, and watch the chart for a gap.

      `\fault restart n5` starts a node. `\fault transfer_lease { range: shop.stock, to: n1 }` asks the leaseholder to hand its lease to n1.
    hint: >
      A restart does not bring the lease back. And only a replica that is up and has caught up can take it, so give n5 15 seconds first.
    speed: 3
    check:
      - wait: 1s
      - measure: 2s
    goals:
      - { label: Dead nodes, value: nodes_down, expect: 0, otherwise: Restart every node that is down. }
      - { label: Node with the lease, value: node(leaseholder(shop.stock)), expect: n5, otherwise: "The lease stays where it is until it is transferred. Do that once n5 is up." }
      - { label: Longest time without an answer, value: stock.unavailable, of: exercise, expect: < 1s, otherwise: "A crash of the leaseholder left a gap. Rewind to before it, and transfer the lease instead." }
      - { label: Shop operations, value: stock.throughput, expect: at least 15/s, otherwise: The range is not serving yet. Wait a few seconds. }
    answer:
      - '\fault restart n5'
      - wait: 15s
      - '\fault transfer_lease { range: shop.stock, to: n5 }'
    conclude: >
      Nobody had to wait. A leaseholder that is alive stops serving before it hands the lease over, so the lease need not expire.

      Now freeze it with `\fault pause: leaseholder(shop.stock), for: 10s`. It wakes up believing that it is still in charge. What keeps it from answering
      with old data?
    wrong:
      - misses: Node with the lease
        act: ['\fault restart n5', wait: 3s]
        undo: ['\fault kill n5']
      - misses: Dead nodes
        act: ['\fault transfer_lease { range: shop.stock, to: n3 }']
        undo: []

  recap: >
    A write is confirmed when a majority of replicas has it, so one crash loses no confirmed write.

    A dead follower costs nothing. A dead leaseholder costs seconds, because its lease must expire. A planned transfer avoids that wait.
