scenario: A data plane is down

clusters:
  east:
    nodes: 5
    storage: heap
    virtual_clusters: { shop: { ranges: 1 }, blog: { ranges: 1 } }
    replicas:
      shop.stock: [n1, n2, n3]
      blog.posts: [n3, n4, n5]

load:
  stock: { virtual_cluster: shop, workload: kv, clients: 5, rate: 20/s, read_percent: 50, keys: 100, timeout: 2s }
  posts: { virtual_cluster: blog, workload: kv, clients: 5, rate: 30/s, read_percent: 50, keys: 100, timeout: 2s }

lesson:
  steps:
    - title: The blast radius
      explain: >
        A shop and a blog share five nodes. When the shop has a bad day, who else has one? Engineers call the answer the blast radius of a failure.

        A data plane has two halves. Its SQL servers, one on each node, hold sessions and run queries, but store nothing. Its data lives below them,
        in three copies called replicas, and can be used while two of the three are up.

        We will break the shop in three ways, each worse than the last, and keep an eye on the blog.

    - title: A SQL server crashes
      explain: >
        A bug crashes the shop's SQL server on n1. The blog's SQL server runs on the same node, in the same process.

        A load balancer spreads each application's clients over all five nodes.
      predict:
        question: For how long does the shop as a whole stop answering?
        choices:
          Less than a second, if at all: < 1s
          For seconds, until the server is back: at least 1s
      act:
        - '\fault crash_sql_server { node: n1, virtual_cluster: shop }'
        - wait: 5s
      reveal:
        - { label: Longest time without an answer from the shop, value: stock.unavailable, expect: < 1s }
        - { label: Shop errors, value: stock.errors }
        - { label: Blog errors, value: posts.errors, expect: 0 }
      conclude: >
        The sessions on that server were lost, and so was any statement that was running there. No data was, so the clients simply connected again.
        Any SQL server of the shop can run any of its queries. Meanwhile the node started a new one.

        Parts that store nothing are cheap to lose.

    - title: The wrong button
      explain: >
        An operator stops the shop's service by mistake. That ends its SQL servers on all five nodes.
      predict:
        question: How many of the blog's operations succeed?
        choices:
          All of them: at least 100%
          Most, since the nodes are disturbed: at least 50%
          Few or none: < 50%
      act:
        - { in: system, type: ALTER VIRTUAL CLUSTER shop STOP SERVICE, within: 30s }
        - wait: 1s
        - measure: 5s
      reveal:
        - { label: Blog operations that succeeded, value: posts.availability, expect: at least 100% }
        - { label: Shop operations that succeeded, value: stock.availability, expect: 0% }
      conclude: >
        The shop is completely down, yet every node is healthy and the blog has not noticed.

        A monitor that only checks machines would show no problem. Each virtual cluster needs its own checks.

    - title: Start it again
      explain: >
        The control plane was not affected either, so the operator can undo the mistake. The new SQL servers find the shop's data where the old ones left it.
      speed: 2
      act:
        - { in: system, type: ALTER VIRTUAL CLUSTER shop START SERVICE SHARED }
        - wait: 8s
        - measure: 3s
      reveal:
        - { label: Shop operations that succeeded, value: stock.availability, expect: at least 100% }
      conclude: >
        The shop is back. Now for the other half of a data plane: its data.

    - title: Two nodes die
      explain: >
        The shop's table is on n1, n2 and n3. The blog's table is on n3, n4 and n5. The control plane has a replica on each of the five nodes.

        We kill n1 and n2, and give the cluster a few seconds to settle. The shop still has SQL servers on three nodes, and a full copy of its table on n3.
      predict:
        question: How many of the shop's operations succeed?
        choices:
          All, from the copy on n3: at least 90%
          The reads, which are half of them: at least 10%
          None: < 10%
      speed: 2
      act:
        - '\fault kill [n1, n2]'
        - wait: 10s
        - measure: 5s
        - { in: system, type: CREATE VIRTUAL CLUSTER wiki, id: create }
        - { in: blog, type: "CREATE TABLE comments (id INT PRIMARY KEY)", id: table }
      reveal:
        - { label: Shop operations that succeeded, value: stock.availability, expect: 0% }
        - { label: Blog operations that succeeded, value: posts.availability, expect: at least 100% }
        - { label: CREATE TABLE in blog, value: outcome(table), expect: succeeded }
        - { label: CREATE VIRTUAL CLUSTER in system, value: outcome(create), expect: succeeded }
      conclude: >
        Not even reads work. On its own, n3 cannot know whether the other two have accepted newer writes, and it will not risk a stale answer.

        The same two deaths left the blog with three of three replicas, and the control plane with three of five. Both have a majority, so both work.

        What is down is decided for each piece of data, by where its replicas are.

  exercise:
    task: >
      The shop is still down. Turn the tables: have exactly two dead nodes, so that the shop works and the blog does not.

      Click a node to restart or kill it, or type `\fault restart n1`. The Ranges link shows where the replicas are.
    hint: >
      The shop's table is on n1, n2 and n3, and the blog's on n3, n4 and n5. Restart before you kill, or the control plane loses its quorum too.
    speed: 5
    check:
      - wait: 15s
      - measure: 3s
    goals:
      - { label: Dead nodes, value: nodes_down, expect: 2, otherwise: Exactly two of the five nodes must be down. }
      - { label: Shop operations that succeed, value: stock.availability, expect: 100%, otherwise: "The shop needs two of n1, n2 and n3." }
      - { label: Blog operations that succeed, value: posts.availability, expect: 0%, otherwise: "The blog still has two of n3, n4 and n5." }
      - { label: Ranges without a majority, value: ranges_unavailable, expect: at least 1, otherwise: "The dead nodes must be what stops the blog, not a stopped service." }
    answer:
      - '\fault restart [n1, n2]'
      - wait: 15s
      - '\fault kill [n4, n5]'
    conclude: >
      The blog is left with one replica of three. The shop has all of its own, and the control plane three of five.

      Is there a pair of nodes that takes down both applications? Is there one that takes down the control plane?
    wrong:
      - misses: Blog operations that succeed
        act: ['\fault restart n1', '\fault kill n4']
        undo: ['\fault restart n4', '\fault kill n1']
      - misses: Shop operations that succeed
        act: ['\fault restart n1', '\fault kill n3']
        undo: ['\fault restart n3', '\fault kill n1']

  recap: >
    A data plane can lose a SQL server, its service or the quorum of its data. None of these stops its neighbour or the control plane.

    SQL servers store nothing and are cheap to lose. For data, the blast radius is decided by where its replicas are.
