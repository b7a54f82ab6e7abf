scenario: Replication lag, failover and lost writes

clusters:
  east: { nodes: 3, storage: heap, virtual_clusters: { shop: { ranges: 1 } } }
  west: { nodes: 3, storage: heap }

streams:
  standby: { from: east.shop, to: west.shop }

load:
  app: { cluster: east, virtual_cluster: shop, workload: kv, clients: 4, rate: 10/s, read_percent: 50, keys: 100 }

lesson:
  steps:
    - title: A second data centre
      explain: >
        Copies on three nodes protect the shop from a dead node. They do not help when the whole building loses power.

        So a second cluster, `west`, keeps a copy of the shop that runs in `east`. East is the primary, and west is the standby. A stream carries
        every change from one to the other.

        The stream is asynchronous: east confirms a write without waiting for west. Customers never wait for the distant site.

    - title: How far behind?
      explain: >
        Changes reach west from several nodes, in no common order. So west keeps a replicated time: the latest moment up to which it is sure to have
        everything. The age of that moment is the lag.

        A message from east to west takes milliseconds, and the load is light. We take an order for tea, let west copy the existing data, and
        then watch the lag.
      predict:
        question: How large does the lag get?
        choices:
          Less than a second: < 1s
          1 to 10 seconds: < 10s
          More than 10 seconds: at least 10s
      speed: 5
      act:
        - { in: east.shop, type: "CREATE TABLE orders (id INT PRIMARY KEY, item TEXT)" }
        - { in: east.shop, type: "INSERT INTO orders VALUES (1, 'tea')" }
        - until: standby.replicating
        - measure: 40s
      reveal:
        - { label: Largest lag, value: standby.lag, expect: at least 10s }
        - { label: Median latency of the shop, value: app.p50, expect: < 20ms }
      conclude: >
        The network is not the cause. East must first promise that no more writes will come for a moment. Then that promise is passed on, and west
        saves its progress. Each of these happens only every few seconds.

        That is why the lag chart is a sawtooth: the lag grows steadily, and drops at each checkpoint.

    - title: The lights go out
      explain: >
        A customer orders coffee, and east confirms the order. Then all of east loses power.

        West is healthy, and has a copy of the shop.
      predict:
        question: How many of the shop's operations succeed in the next seconds?
        choices:
          Most, because west takes over: at least 50%
          None, until someone acts: < 50%
      speed: 3
      act:
        - { in: east.shop, type: "INSERT INTO orders VALUES (2, 'coffee')" }
        - '\fault power_off east.all_nodes'
        - measure: 12s
      reveal:
        - { label: Operations that succeeded, value: app.availability, expect: 0% }
      conclude: >
        West cannot tell a dead primary from a broken link. If it took over by itself, there might be two shops, both taking orders. So a person
        decides.

    - title: Fail over
      explain: >
        You decide to fail over. West ends the stream, discards whatever it has after the replicated time, and starts the shop. The clients are sent there.

        Then we look for the two orders. East had confirmed both.
      predict:
        question: Which orders does west have?
        choices:
          Tea and coffee: coffee
          Only the tea: tea
          Neither: no rows
      speed: 5
      act:
        - '\fault failover standby'
        - until: over
        - wait: 3s
        - { in: west.shop, type: SELECT item FROM orders ORDER BY id, id: orders }
        - { in: west.shop, type: SELECT count(*) FROM orders WHERE id = 2, id: coffee }
      reveal:
        - { label: Orders in west, value: result(orders), expect: tea }
        - { label: Coffee orders in west, value: result(coffee), expect: 0 }
        - { label: Writes of other customers that were lost, value: standby.lost_writes, expect: at least 1 }
        - { label: Age of the recovery point (RPO), value: standby.rpo, expect: at least 1s }
        - { label: Time without service (RTO), value: standby.rto }
      conclude: >
        The shop is open again, as it was at the replicated time. That state is consistent, with no half transactions. But everything that east
        confirmed after it is missing.

        Two figures describe such a recovery: how much recent work is lost (the recovery point, RPO), and how long the service is away (the recovery
        time, RTO). The lag that you measured on a quiet day warns you of the first. The loss is smaller if west
        can still finish with changes that have already arrived.

  exercise:
    task: >
      Power returns. Bring the shop home to east, and do not lose the order for coffee.

      `\fault restart east.all_nodes` starts the nodes. The Fail back button moves the shop, which takes about a minute. Look at `orders` on both sides first.
    hint: >
      East still has the coffee. But a failback takes east back to the time of the failover, and then copies what west has written since.
    speed: 3
    check:
      - wait: 1s
      - measure: 2s
      - { in: east.shop, type: SELECT item FROM orders WHERE id = 2, id: home, within: 3s }
    goals:
      - { label: Failbacks, value: count(replication.failback_started), of: exercise, expect: at least 1, otherwise: "The clients are still at west. Restart east, and fail back." }
      - { label: Order 2 in east, value: result(home), expect: coffee, otherwise: "East's shop opens when the failback is complete. If the order is gone then, the failback has discarded it, and you must enter it again." }
      - { label: Shop operations, value: app.throughput, expect: at least 5/s, otherwise: Wait until the failback is over. }
    answer:
      - '\fault restart east.all_nodes'
      - wait: 15s
      - { in: east.shop, type: SELECT * FROM orders }
      - { in: west.shop, type: "INSERT INTO orders VALUES (2, 'coffee')" }
      - '\fault failback standby'
      - until: over
        within: 5m
    conclude: >
      The two shops had different histories, and the database does not merge them. A failback keeps west's. What the failover lost must be copied by hand,
      before the failback discards it.
    wrong:
      # The coffee is there, in a shop that has no customers.
      - misses: Failbacks
        act: ['\fault restart east.all_nodes', wait: 5s]
        undo: ['\fault power_off east.all_nodes']
      - misses: Order 2 in east
        act: [{ in: west.shop, type: "INSERT INTO orders VALUES (2, 'coffee')" }]
        undo: [{ in: west.shop, type: DELETE FROM orders WHERE id = 2 }]

  recap: >
    A standby lags by seconds, so a failover loses the last confirmed writes. The largest lag is the worst case. The actual loss (the RPO) is usually smaller:
    the lag drops at each checkpoint, and the standby can still use changes that have already arrived.

    A person decides on a failover, which adds to the time without service (the RTO).

    A planned failover, such as the end of a failback, first holds the clients and loses nothing.
