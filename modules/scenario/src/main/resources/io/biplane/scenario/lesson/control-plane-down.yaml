scenario: The control plane is down

clusters:
  east:
    nodes: 9
    storage: heap
    virtual_clusters: { shop: { ranges: 1 } }
    replicas: { shop.app: [n1, n2, n9] }

load:
  app: { virtual_cluster: shop, workload: kv, clients: 9, rate: 30/s, read_percent: 50, keys: 100 }

lesson:
  steps:
    - title: Where the control plane lives
      explain: >
        The control plane, `system`, keeps the list of virtual clusters and the operator's settings. It is no special machine. Its tables are
        ordinary data, with copies on five of these nine nodes.

        Such a copy is called a replica. Data can be used while a majority of its replicas is up: here three of five. That majority is called a quorum.

        The shop is a data plane with customers who read and write all the time. Its table has three replicas, on other nodes: n1, n2 and n9.

    - title: A normal day
      id: normal
      explain: >
        Before you break something, measure it. The operator creates a virtual cluster while the shop works.

        Watch the two strips of check marks. Once a second, they test what each plane can do.
      act:
        - { in: system, type: CREATE VIRTUAL CLUSTER blog, id: create-before }
        - measure: 4s
      reveal:
        - { label: A quorum of the control plane, value: node(system_quorum) }
        - { label: CREATE VIRTUAL CLUSTER, value: outcome(create-before), expect: succeeded }
        - { label: Shop operations, value: app.throughput, expect: at least 20/s }
        - { label: Shop errors, value: app.errors, expect: 0 }
      conclude: >
        Both planes work. Remember the shop's rate.

    - title: Three nodes die
      explain: >
        We kill three of the five nodes that hold the control plane's tables. That takes its quorum, and a third of all machines.

        The shop's clients are spread over all nine nodes. We give them a second to notice, and then count their operations.
      predict:
        question: How many of the shop's operations succeed?
        choices:
          Hardly any, without a control plane: < 20%
          About two thirds: < 95%
          All of them: at least 95%
      act:
        - { type: '\fault kill system_quorum', id: outage }
        - wait: 1s
        - measure: 7s
      reveal:
        - { label: Shop operations that succeeded, value: app.availability, expect: 100% }
        - { label: Shop operations now, value: app.throughput, expect: at least 20/s }
        - { label: On the normal day, value: app.throughput, of: normal }
      conclude: >
        The control plane's check marks have turned into crosses, and the shop goes on. Its clients have moved to the nodes that are left. Its data
        still has a quorum, and each node remembers what the control plane last said.

        This is the reason for separating the planes: a query does not need the control plane.

    - title: And the operator?
      explain: >
        Two replicas of the control plane's tables survive, with all the data on their disks.

        The operator tries to create another virtual cluster. After that, the shop's developers create a table.
      predict:
        question: What happens to CREATE VIRTUAL CLUSTER?
        choices:
          It succeeds, since two replicas are left: succeeded
          It fails at once: failed
          It hangs: no answer
      act:
        - { in: system, type: CREATE VIRTUAL CLUSTER wiki, id: create, within: 5s }
        - { in: shop, type: "CREATE TABLE orders (id INT PRIMARY KEY)", id: table }
      reveal:
        - { label: CREATE VIRTUAL CLUSTER, value: outcome(create), expect: no answer }
        - { label: CREATE TABLE in shop, value: outcome(table), expect: succeeded }
        - { label: Shop errors meanwhile, value: app.errors, expect: 0 }
      conclude: >
        The two survivors cannot tell dead nodes from nodes behind a broken cable. If the other three were alive, they would be a majority and could
        be making changes of their own. Two versions of the truth are worse than none, so a minority waits.

        The shop's catalog is its own data, so it can even change its schema.

    - title: The nodes come back
      explain: >
        We restart the three nodes. They read their disks and rejoin.

        The statement `CREATE VIRTUAL CLUSTER wiki` never got an answer, and nobody has sent it again.
      predict:
        question: Does wiki exist afterwards?
        choices:
          "Yes": wiki
          "No": blog
      speed: 3
      act:
        - '\fault heal outage'
        - wait: 20s
        - { in: system, type: "SELECT name FROM [SHOW VIRTUAL CLUSTERS]", id: list }
      reveal:
        - { label: Virtual clusters, value: result(list), expect: wiki }
        - { label: The old CREATE VIRTUAL CLUSTER, value: outcome(create), expect: succeeded }
        - { label: Shop errors, value: app.errors, expect: 0 }
      conclude: >
        The statement was waiting all along, and finished when the quorum returned.

        No answer does not mean "no". After a timeout, look at what happened before you try again.

  exercise:
    task: >
      Three dead nodes stopped the control plane. Was it their number? Kill three nodes again, but so that both planes keep working: every range must
      keep a majority of its replicas.

      Click a node to kill or restart it, or type `\fault kill n1`. The Ranges link shows where the replicas are.
    hint: >
      The control plane has more ranges than `system.tables`. `system.meta` says where each range is, and `system.liveness` which nodes are up. Each has five
      replicas, and can lose two. A range of a data plane has three, and can lose one.
    goals:
      - { label: Dead nodes, value: nodes_down, expect: at least 3, otherwise: Kill three nodes and leave them dead. }
      - { label: Ranges without a majority, value: ranges_unavailable, expect: 0, otherwise: "Find them under the Ranges link. Restart a node that has a replica of them, and kill another." }
    answer:
      - '\fault kill [n2, n4, n7]'
    conclude: >
      Each range of the control plane keeps three of its five replicas, and each of the shop two of three. What counts is not how many nodes die, but whether each range keeps a
      majority.
    wrong:
      # The control plane's tables and the shop go on, but meta and liveness do not.
      - misses: Ranges without a majority
        act: ['\fault kill [n3, n4, n5]']
        undo: ['\fault restart [n3, n4, n5]', wait: 1s]
      - misses: Dead nodes
        act: ['\fault kill [n2, n7]']
        undo: ['\fault restart [n2, n7]', wait: 1s]

  recap: >
    The control plane is ordinary replicated data, and stops when it loses its quorum. Applications go on, because their queries do not need it.

    A statement without an answer has not failed. It may still succeed later.
