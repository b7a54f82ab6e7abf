scenario: An upgrade in order, and a rollback

clusters:
  east:
    nodes: 3
    version: "25.1"
    storage: heap
    settings: { cluster.auto_upgrade.enabled: false }
    virtual_clusters:
      shop: { ranges: 1, settings: { cluster.auto_upgrade.enabled: false } }

load:
  app: { virtual_cluster: shop, workload: kv, clients: 6, rate: 15/s, read_percent: 50, keys: 100 }

lesson:
  steps:
    - title: Three things have a version
      explain: >
        Your task is to take this cluster from release 25.1 to 25.2 while the shop stays open.

        Each node runs a program, its binary. You replace the binaries one at a time, so old and new ones must work together for a while.

        The control plane has a version too, and so has each virtual cluster. That version says which features and data formats may be used. Raising it
        is called finalizing. It normally happens by itself; here it is left to you.

    - title: The first new binary
      explain: >
        We upgrade n1. It hands its work to the other two nodes, stops, and starts again with the 25.2 binary.
      predict:
        question: Which version does the control plane report afterwards?
        choices:
          Still 25.1: "25.1"
          "25.2": "25.2"
      speed: 3
      act:
        - '\fault upgrade_binary { node: n1, version: "25.2" }'
        - until: over
        - { in: system, type: SHOW CLUSTER SETTING version, id: mixed }
      reveal:
        - { label: Version of system, value: result(mixed), expect: "25.1" }
        - { label: Shop errors, value: app.errors, expect: 0 }
      conclude: >
        The new binary behaves like the old one. It writes nothing that 25.1 could not read, so its neighbours have no trouble with it.

    - title: Second thoughts
      explain: >
        The shop takes an order while n1 runs 25.2. Then you read about a bug in that release, and put the old binary back. This is a rollback.
      predict:
        question: What happens to the order?
        choices:
          It is still there: tea
          It is rolled back too: no rows
      speed: 3
      act:
        - { in: shop, type: "CREATE TABLE orders (id INT PRIMARY KEY, item TEXT)" }
        - { in: shop, type: "INSERT INTO orders VALUES (1, 'tea')" }
        - '\fault rollback { node: n1, version: "25.1" }'
        - until: over
        - { in: shop, type: SELECT item FROM orders, id: order }
      reveal:
        - { label: Orders, value: result(order), expect: tea }
        - { label: Shop errors, value: app.errors, expect: 0 }
      conclude: >
        Unlike SQL's `ROLLBACK`, this one undoes no data. It only swaps the program, which is safe as long as nothing has been finalized.

    - title: The shop cannot wait
      explain: >
        The bug was a false alarm, so we upgrade all three nodes, one after another.

        The shop's team wants the new features now. With all binaries at 25.2, it finalizes its own virtual cluster.
      predict:
        question: Does that work?
        choices:
          Yes, all binaries are new: succeeded
          No, something else must come first: failed
      speed: 5
      act:
        - '\fault upgrade_binary { node: all_nodes, version: "25.2" }'
        - until: over
        - { in: shop, type: "SET CLUSTER SETTING version = '25.2'", id: too-early }
      reveal:
        - { label: Finalizing the shop, value: outcome(too-early), expect: failed }
        - { label: The reason, value: result(too-early), expect: "ERROR: has not yet been upgraded" }
        - { label: Shop errors during three restarts, value: app.errors, expect: 0 }
      conclude: >
        A data plane stands on the control plane, which the message calls the storage cluster. If the shop went first, you could still roll the
        binaries back, and leave it with data that they cannot read.

        So the order is fixed: binaries, then the control plane, then each data plane.

    - title: Finalize in order
      explain: >
        You finalize the control plane. We look at the shop's version, and then the shop tries again.
      predict:
        question: Which version does the shop have right after the control plane is finalized?
        choices:
          Still 25.1: "25.1"
          25.2, along with the control plane: "25.2"
      act:
        - { in: system, type: "SET CLUSTER SETTING version = '25.2'", within: 1m }
        - wait: 2s
        - { in: shop, type: SHOW CLUSTER SETTING version, id: between }
        - { in: shop, type: "SET CLUSTER SETTING version = '25.2'", within: 1m }
        - { in: shop, type: SHOW CLUSTER SETTING version, id: after }
      reveal:
        - { label: The shop after the control plane's step, value: result(between), expect: "25.1" }
        - { label: The shop after its own step, value: result(after), expect: "25.2" }
        - { label: Shop errors, value: app.errors, expect: 0 }
      conclude: >
        A data plane may lag behind the control plane. The operator can upgrade the machines this week, and each team can follow when it has tested
        its application.

    - title: Second thoughts, again
      explain: >
        Once more you put the 25.1 binary on n1, exactly as before.
      predict:
        question: Does the old binary start?
        choices:
          Yes, as it did before: 0
          No, it refuses: at least 1
      speed: 3
      act:
        - '\fault rollback { node: n1, version: "25.1", expect_error: incompatible }'
        - until: over
        - wait: 3s
      reveal:
        - { label: Refused starts, value: version_refused, expect: at least 1 }
        - { label: Shop errors, value: app.errors, expect: 0 }
      conclude: >
        The old binary found the newer version on its disk and stopped, rather than misread the data. The shop goes on with two nodes.

        Finalizing is the point of no return. Careful operators run new binaries for some days before they take that step.

  exercise:
    task: >
      n1 is still down. Repair it, and then take the binaries, the control plane and the shop to release 25.3.

      `\fault restart { node: n1, version: "25.2" }` starts a node with a binary. `\fault upgrade_binary { node: n1, version: "25.3" }` upgrades one, or
      `all_nodes` in turn. `SET CLUSTER SETTING version = '25.3'` finalizes.
    hint: >
      Keep the order: all binaries, then `system`, then `shop`. A majority of new binaries is not enough. Wait for each upgrade to be over.
    check:
      - { in: system, type: SHOW CLUSTER SETTING version, id: of-system }
      - { in: shop, type: SHOW CLUSTER SETTING version, id: of-shop }
    goals:
      - { label: Dead nodes, value: nodes_down, expect: 0, otherwise: A node starts only with a binary that is at least as new as the control plane. }
      - { label: All binaries are 25.3, value: state(all_binaries(25.3)), expect: "yes", otherwise: Upgrade every node. Nothing can be finalized before that. }
      - { label: Version of system, value: result(of-system), expect: "25.3", otherwise: "Finalize in `system` once all binaries are new." }
      - { label: Version of shop, value: result(of-shop), expect: "25.3", otherwise: "The shop does not follow by itself. Finalize in `shop`, after the control plane." }
    answer:
      - '\fault restart { node: n1, version: "25.2" }'
      - wait: 15s
      - '\fault upgrade_binary { node: all_nodes, version: "25.3" }'
      - until: all_binaries(25.3)
      - wait: 5s
      - { in: system, type: "SET CLUSTER SETTING version = '25.3'", within: 1m }
      - wait: 2s
      - { in: shop, type: "SET CLUSTER SETTING version = '25.3'", within: 1m }
    conclude: >
      A majority is enough for a write, but not for finalizing. A single node with the old binary could not read the new formats.
    wrong:
      # A line with an id may fail.
      - misses: Version of system
        act: [{ in: system, type: "SET CLUSTER SETTING version = '25.3'", id: too-soon }]
        undo: []
      - misses: All binaries are 25.3
        act: ['\fault restart { node: n1, version: "25.3" }', wait: 3s]
        undo: ['\fault kill n1']

  recap: >
    An upgrade has an order: the binaries, the control plane, and then each data plane. The application stays open throughout.

    A rollback swaps the binary and keeps the data. It works until the control plane is finalized.
