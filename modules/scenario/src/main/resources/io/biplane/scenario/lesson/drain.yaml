scenario: A drain, with and without virtualization

clusters:
  virtual:
    nodes: 4
    version: "24.1"
    storage: heap
    virtual_clusters: { shop: { ranges: 20 } }
  plain:
    nodes: 4
    version: "24.1"
    storage: heap
    virtualized: false
    virtual_clusters: { shop: { ranges: 20 } }

load:
  virtual: { cluster: virtual, virtual_cluster: shop, workload: kv, clients: 12, rate: 120/s, read_percent: 65, span_percent: 25, keys: 200, statements: 300 }
  plain: { cluster: plain, virtual_cluster: shop, workload: kv, clients: 12, rate: 120/s, read_percent: 65, span_percent: 25, keys: 200, statements: 300 }

lesson:
  steps:
    - title: Leaving politely
      explain: >
        A node that is killed makes clients wait for seconds. For planned work there is a better way, the drain. The node stops taking clients, lets
        running statements finish, and hands its duties to other nodes.

        Here are two clusters on release 24.1, with the same machines and the same load. In `virtual`, the shop is a virtual cluster. In `plain`,
        there is no virtualization. That makes `plain` our control experiment.

        A quarter of the queries are scans that count a whole table. The node that receives a scan splits it, and sends a part to each node that
        serves some of the rows. These parts are called flows.

    - title: Before the drain
      id: before
      explain: >
        First we compare the two clusters at rest.

        The p90 latency is the time within which 90 of 100 queries finish. It shows trouble that an average hides. The chart has the stricter p99.
      predict:
        question: A scan's p90 in plain is a few milliseconds. What is it in virtual?
        choices:
          About the same: < 8ms
          Several times as much: at least 8ms
      act:
        - measure: 3s
      reveal:
        - { label: Scan p90 in virtual, value: virtual.span.p90, expect: < 8ms }
        - { label: Scan p90 in plain, value: plain.span.p90, expect: < 8ms }
      conclude: >
        At rest, virtualization costs next to nothing.

    - title: Drain a node of the plain cluster
      id: plain
      explain: >
        We drain n3 of `plain` under load. A quarter of the clients are connected to it, and it serves about a quarter of the rows.
      predict:
        question: How many operations fail?
        choices:
          None: 0
          A few, on n3: < 20
          A quarter of them: at least 20
      act:
        - '\fault drain plain.n3'
        - until: drained(plain.n3)
      reveal:
        - { label: Errors, value: plain.errors, expect: 0 }
        - { label: Flows that n3 refused, value: flow_refused, expect: 0 }
        - { label: Scan p90, value: plain.span.p90, expect: < 11ms }
        - { label: Scan p90 before, value: plain.span.p90, of: before }
        - { label: The drain took, value: duration }
      conclude: >
        Nothing failed. Sessions were closed between statements, and their clients connected elsewhere. Scans were somewhat slower while n3's work
        moved to the other nodes.

        A draining node refuses flows, but it did not have to. It told the others at once that it was leaving, and they stopped sending it any.

    - title: Drain a node of the virtualized cluster
      explain: >
        Now the same drain in `virtual`.

        One thing differs. Nodes tell each other about a drain through the control plane, and the shop's SQL servers do not hear that. They know each
        other only from a table in the shop's own data. A draining server first starts to refuse flows, then saves its statistics, and then deletes
        its row.
      predict:
        question: What happens to the scans?
        choices:
          The same as in plain, no flow is refused: 0
          Some are sent to n3 and refused: at least 1
      act:
        - '\fault drain virtual.n3'
        - until: drained(virtual.n3)
      reveal:
        - { label: Flows that n3 refused, value: flow_refused, expect: at least 1 }
        - { label: Errors, value: virtual.errors, expect: 0 }
        - { label: Scan p90 in this drain, value: virtual.span.p90, expect: at least 11ms }
        - { label: Scan p90 before, value: virtual.span.p90, of: before }
        - { label: Scan p90 in the plain drain, value: plain.span.p90, of: plain }
      conclude: >
        Until the row was gone, the other servers kept sending flows to n3. Each refused scan then started again on a single node. Nothing failed, but
        those scans were slower: a latency spike.

        The wall between the planes keeps failures apart, and it keeps news apart too. From release 24.3, a server marks its row as soon as it drains.

  exercise:
    task: >
      Next, `virtual.n2` is due for maintenance. Put `virtual.n3` back into service first. Then change one setting so that the shop's SQL server can
      delete its row without delay, and drain `virtual.n2`.

      Click a node to restart or drain it. The list in front of the prompt picks the virtual cluster. Compare the latency chart with the last drain.
    hint: >
      The row stays while the server saves its statistics. `sql.stats.flush.enabled` turns the saving off. Each virtual cluster has its own settings.
    check:
      - { in: virtual.shop, type: SHOW CLUSTER SETTING sql.stats.flush.enabled, id: flush }
    goals:
      - { label: n3 is in service, value: state(live(virtual.n3)), expect: "yes", otherwise: A drained node serves again only after a restart. }
      - { label: The shop saves statistics, value: result(flush), expect: "false", otherwise: "The shop's SQL servers follow the settings of `virtual.shop`, not those of `system`." }
      - { label: n2 is drained, value: state(drained(virtual.n2)), expect: "yes", otherwise: "Drain it, and wait until the drain is over. A killed node is not drained." }
      - label: Flows refused during its drain
        value: flow_refused
        during: draining(virtual.n2)
        expect: at most 3
        otherwise: The setting helps only a drain that comes after it. Change it first. If n2 is drained already, restart it and drain it again.
      - { label: Errors during its drain, value: virtual.errors, during: draining(virtual.n2), expect: 0, otherwise: "The shop must work while n2 is drained, so n3 has to be back first." }
    answer:
      - '\fault restart virtual.n3'
      - { in: virtual.shop, type: SET CLUSTER SETTING sql.stats.flush.enabled = false }
      - wait: 8s
      - '\fault drain virtual.n2'
      - until: drained(virtual.n2)
    conclude: >
      With nothing to save, the server deletes its row sooner, so fewer flows are sent to it and refused. The price is the lost statistics.
    wrong:
      - misses: Flows refused during its drain
        act:
          - '\fault restart virtual.n3'
          - wait: 8s
          - '\fault drain virtual.n2'
          - until: drained(virtual.n2)
          - { in: virtual.shop, type: SET CLUSTER SETTING sql.stats.flush.enabled = false }
        undo:
          - '\fault restart virtual.n2'
          - { in: virtual.shop, type: RESET CLUSTER SETTING sql.stats.flush.enabled }
          - wait: 3s
      - misses: The shop saves statistics
        act: [{ in: virtual.system, type: SET CLUSTER SETTING sql.stats.flush.enabled = false }]
        undo: [{ in: virtual.system, type: RESET CLUSTER SETTING sql.stats.flush.enabled }]

  recap: >
    A drain fails no operation, because a node hands over its clients and its leases before it stops.

    On release 24.1, the SQL servers of a virtual cluster learn of a drain late. Until then they send flows that are refused, and scans are slower.
