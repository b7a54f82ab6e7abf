scenario: A noisy neighbour

clusters:
  east:
    nodes: 3
    cores: 1
    storage: heap
    enforce_capabilities: true # otherwise the rate limiter does not apply
    settings:
      admission.kv.enabled: false
      kv.tenant_rate_limiter.rate_limit: 100000
      kv.tenant_rate_limiter.burst_limit_seconds: 0.2
    virtual_clusters: { shop: { ranges: 3 }, batch: { ranges: 3 } }

load:
  shop: { virtual_cluster: shop, workload: kv, clients: 24, rate: 20/s, keys: 30 }
  batch: { virtual_cluster: batch, workload: kv, clients: 150, model: closed, rate: 600/s, read_percent: 90, keys: 100, from: 3s }

# Slow machines are overloaded by a load that is cheap to simulate. The batch job waits for its step.
timeline:
  - { at: 2s, id: small-machines, slow_cpu: { node: all_nodes, factor: 40 } }
  - { at: 2s, id: batch-waits, pause_clients: batch }

lesson:
  steps:
    - title: Separate data, shared processors
      id: alone
      explain: >
        Virtual clusters cannot touch each other's data. They do share the nodes' processors, though, and these three nodes are small and slow.

        The shop sends 20 operations a second, and a customer waits for each. Its neighbour, `batch`, has a big job to run but has not started it.

        First we time the shop alone. The median is the latency of a typical operation. The p99 is the time within which 99 of 100 finish.
      act:
        - measure: 4s
      reveal:
        - { label: Shop median, value: shop.p50, expect: < 30ms }
        - { label: Shop p99, value: shop.p99 }
      conclude: >
        The processors are mostly idle, so an operation is served as soon as it arrives.

    - title: The neighbour wakes up
      id: unprotected
      explain: >
        The batch job starts 150 clients, which ask for more than the nodes can do. It breaks no rule, and touches only its own tables.

        Each node serves work in the order of arrival.
      predict:
        question: What happens to the shop's median latency?
        choices:
          It stays below 30 ms: < 30ms
          It rises, but stays below 80 ms: < 80ms
          It rises further: at least 80ms
      act:
        - '\fault heal batch-waits'
        - wait: 2s
        - measure: 3s
      reveal:
        - { label: Shop median, value: shop.p50, expect: at least 80ms }
        - { label: Shop median when alone, value: shop.p50, of: alone }
        - { label: Shop errors, value: shop.errors, expect: 0 }
        - { label: Batch operations, value: batch.throughput }
      conclude: >
        The shop's operations need no more work than before. They spend the extra time in queues, behind the batch job's.

        First come, first served sounds fair, but it rewards whoever sends the most.

    - title: Take turns
      id: fair
      explain: >
        Admission control changes the order of the queue. When a node is overloaded, the virtual cluster that has had the least processor time goes
        first. It is normally on; this lesson had turned it off.

        The shop uses little, so it should now skip the queue. Somebody has to pay for that.
      predict:
        question: The batch job ran at the rate that you just saw. How much of it is left?
        choices:
          Nearly all, over 200 a second: at least 200/s
          About half, as there are two virtual clusters: at least 80/s
          Hardly any: < 80/s
      act:
        - { in: system, type: SET CLUSTER SETTING admission.kv.enabled = true }
        - wait: 2s
        - measure: 3s
      reveal:
        - { label: Batch operations, value: batch.throughput, expect: at least 200/s }
        - { label: Batch operations before, value: batch.throughput, of: unprotected }
        - { label: Shop median, value: shop.p50, expect: < 60ms }
        - { label: Shop median before, value: shop.p50, of: unprotected }
      conclude: >
        The shop is much faster, and the batch job has lost little. The nodes do the same work in a different order.

        An equal share is a guarantee and not a cap. What the shop does not use goes to its neighbour.

    - title: Set a speed limit
      explain: >
        There is a second tool. The rate limiter caps the requests that each virtual cluster may send to a node, whether the node is busy or not.

        We set a limit that the shop stays well below.
      predict:
        question: What happens to the batch job's rate?
        choices:
          It stays over 200 a second, since the nodes have room: at least 200/s
          It falls, and processors stand idle: < 200/s
      act:
        - { in: system, type: SET CLUSTER SETTING kv.tenant_rate_limiter.rate_limit = 25 }
        - wait: 2s
        - measure: 3s
      reveal:
        - { label: Batch operations, value: batch.throughput, expect: < 200/s }
        - { label: Batch operations without the limit, value: batch.throughput, of: fair }
        - { label: Shop median, value: shop.p50, expect: < 40ms }
        - { label: Shop median when alone, value: shop.p50, of: alone }
      conclude: >
        The shop is close to having the nodes to itself. The price is capacity that nobody may use.

        Admission control shares what there is. A rate limit enforces what was agreed, such as what a customer pays for.

  exercise:
    task: >
      The batch team complains that its job crawls while processors stand idle. Give it its speed back, and keep the shop fast.

      You have the two settings of this lesson, both in `system`: `kv.tenant_rate_limiter.rate_limit` and `admission.kv.enabled`.
    hint: >
      One of the two holds the batch job back even when the nodes have room. The other only changes the order of the queue.
    speed: 2
    check:
      - wait: 3s
      - measure: 3s
    goals:
      - { label: Batch operations, value: batch.throughput, expect: at least 200/s, otherwise: The rate limit still holds the batch job back. }
      - { label: Shop median, value: shop.p50, expect: < 60ms, otherwise: "The shop waits in a queue. It needs admission control, and a rate limit above its own traffic." }
    answer:
      - { in: system, type: SET CLUSTER SETTING kv.tenant_rate_limiter.rate_limit = 100000 }
      - { in: system, type: SET CLUSTER SETTING admission.kv.enabled = true }
    conclude: >
      Admission control protects the shop and hands the rest to the batch job. A fixed limit could do that for only one level of traffic.
    wrong:
      - misses: Shop median
        act:
          - { in: system, type: SET CLUSTER SETTING admission.kv.enabled = false }
          - { in: system, type: SET CLUSTER SETTING kv.tenant_rate_limiter.rate_limit = 100000 }
        undo:
          - { in: system, type: SET CLUSTER SETTING kv.tenant_rate_limiter.rate_limit = 25 }
          - { in: system, type: SET CLUSTER SETTING admission.kv.enabled = true }
      - misses: Batch operations
        act: [{ in: system, type: SET CLUSTER SETTING admission.kv.enabled = false }]
        undo: [{ in: system, type: SET CLUSTER SETTING admission.kv.enabled = true }]

  recap: >
    Virtual clusters share processors, so a busy one can slow a quiet one without breaking any rule.

    Admission control lets the quiet one go first, and wastes nothing. A rate limit enforces an agreement, and leaves capacity unused.
