scenario: The control plane is down

clusters:
  east:
    nodes: 9
    storage: heap
    virtual_clusters: { shop: { ranges: 1 } }
    replicas: { shop.app: [n1, n2, n9] }

load:
  app: { virtual_cluster: shop, workload: kv, clients: 9, rate: 30/s, read_percent: 50, keys: 100 }

horizon: 30m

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
        We kill three of the five nodes that hold the control plane's tables. Two replicas survive, with all the data on their disks.

        Then the operator tries to create another virtual cluster.
      predict:
        question: What happens to CREATE VIRTUAL CLUSTER?
        choices:
          It succeeds, since two replicas are left: succeeded
          It fails at once: failed
          It hangs: no answer
      act:
        - '\fault kill system_quorum'
        - wait: 4s
        - { in: system, type: CREATE VIRTUAL CLUSTER wiki, id: create, within: 5s }
      reveal:
        - { label: CREATE VIRTUAL CLUSTER, value: outcome(create), expect: no answer }
      conclude: >
        It hangs. The two survivors cannot tell dead nodes from nodes behind a broken cable. If the other three were alive, they would be a majority
        and could be making changes of their own.

        Two versions of the truth are worse than none, so a minority waits.

    - title: And the customers?
      explain: >
        The control plane is down, and a third of the machines with it. Nobody can create a virtual cluster or change the operator's settings.

        We try one more administrative statement, and meanwhile count the shop's operations.
      predict:
        question: How many of the shop's operations succeed?
        choices:
          All of them: at least 100%
          About two thirds: at least 20%
          Hardly any: < 20%
      act:
        - measure: 3s
        - { in: system, type: "SET CLUSTER SETTING kv.rangefeed.enabled = true", id: setting, within: 4s }
        - { in: shop, type: "CREATE TABLE orders (id INT PRIMARY KEY)", id: table }
      reveal:
        - { label: Shop operations that succeeded, value: app.availability, expect: at least 100% }
        - { label: Shop operations now, value: app.throughput, expect: at least 20/s }
        - { label: On the normal day, value: app.throughput, of: normal }
        - { label: CREATE TABLE in shop, value: outcome(table), expect: succeeded }
        - { label: SET CLUSTER SETTING in system, value: outcome(setting), expect: no answer }
      conclude: >
        The shop goes on, and can even change its schema. Its clients have moved to the nodes that are left. Its data still has a quorum, and each
        node remembers what the control plane last said.

        This is the reason for separating the planes: a query does not need the control plane. Only changes to the cluster do.

        The independence has limits, though. The exercise looks for them.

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
        - '\fault heal fault-1'
        - wait: 20s
        - { in: system, type: "SELECT name FROM [SHOW VIRTUAL CLUSTERS]", id: list }
      reveal:
        - { label: Virtual clusters, value: result(list), expect: wiki }
        - { label: The old CREATE VIRTUAL CLUSTER, value: outcome(create), expect: succeeded }
        - { label: Shop errors, value: app.errors, expect: 0 }
      conclude: >
        The statement was waiting all along, and finished when the quorum returned.

        No answer does not mean "no". After a timeout, look at what happened before you try again.

  exercise: >
    Find the limits of the shop's independence. Predict each result first.

    Type `\fault kill system_quorum` again. Now crash n3 and let it come back, with `\fault kill: n3, for: 2s`. Does it serve the shop again?
    What would it have to look up first?

    Then restart only one of the three dead nodes, by clicking it. Is that enough for the control plane?
