scenario: A region is lost

clusters:
  world:
    nodes: 9
    regions: [us-east1, us-west1, europe-west1]
    storage: heap
    virtual_clusters: { shop: { ranges: 1 }, bank: { ranges: 1 } }

network:
  region_pairs:
    us-east1: { us-west1: 32.5ms +- 1ms, europe-west1: 32.5ms +- 1ms }
    us-west1: { europe-west1: 75ms +- 1ms }

setup:
  - { path: shop.sql, virtual_cluster: shop, database: app }
  - { path: bank.sql, virtual_cluster: bank, database: app }

files:
  shop.sql: |
    CREATE DATABASE app PRIMARY REGION "us-east1" REGIONS "us-east1", "us-west1", "europe-west1" SURVIVE ZONE FAILURE;
    CREATE TABLE customers (id INT PRIMARY KEY, visits INT);
  bank.sql: |
    CREATE DATABASE app PRIMARY REGION "us-east1" REGIONS "us-east1", "us-west1", "europe-west1" SURVIVE REGION FAILURE;
    CREATE TABLE customers (id INT PRIMARY KEY, visits INT);
  write.sql: |
    UPSERT INTO customers VALUES (:client_id, :iteration);

load:
  shop: { virtual_cluster: shop, database: app, workload: sql, scripts: { write.sql: 1 }, regions: { us-east1: 50%, europe-west1: 50% }, clients: 4, rate: 6/s, timeout: 2s }
  bank: { virtual_cluster: bank, database: app, workload: sql, scripts: { write.sql: 1 }, regions: { us-east1: 50%, europe-west1: 50% }, clients: 4, rate: 6/s, timeout: 2s }

lesson:
  steps:
    - title: Near and far
      id: near
      explain: >
        A region is a group of data centres, called zones. Here are three regions with three zones each. A round trip to another zone takes 1 ms. From `us-east1`
        to another region it takes 65 ms.

        The shop's primary region is `us-east1`, and its goal is `SURVIVE ZONE FAILURE`. So the three replicas that vote on each write are all there. Each other
        region has a copy without a vote.
      predict:
        question: How long does a write from Europe take?
        choices:
          A few milliseconds, at its own copy: < 30ms
          One trip to us-east1: < 100ms
          Several trips: at least 100ms
      act:
        - measure: 3s
      reveal:
        - { label: Shop write from Europe, value: shop.europe-west1.p50, expect: < 100ms }
        - { label: Shop write from us-east1, value: shop.us-east1.p50, expect: < 15ms }
      conclude: >
        Every write goes to the leaseholder in `us-east1`. Its majority is next door, so customers there never wait for another region.

    - title: A stronger goal
      id: strong
      explain: >
        The bank has the same primary region, but its goal is `SURVIVE REGION FAILURE`. Its table has five voters, at most two in a region. Three are a majority.

        The Ranges link shows both tables. A copy without a vote has a dotted border.
      predict:
        question: How long does a bank write from us-east1 take?
        choices:
          A few milliseconds, as in the shop: < 30ms
          One trip to another region: < 100ms
          Several trips: at least 100ms
      act:
        - measure: 3s
      reveal:
        - { label: Bank write from us-east1, value: bank.us-east1.p50, expect: at least 60ms }
        - { label: Bank write from Europe, value: bank.europe-west1.p50, expect: at least 120ms }
        - { label: Shop write from us-east1, value: shop.us-east1.p50, of: near }
      conclude: >
        No region has a majority of its own, so every write waits for a second one. That is the price, and the bank pays it on every normal day.

    - title: The region goes dark
      id: dark
      explain: >
        All of `us-east1` loses power. Six of nine nodes are left, and two of them have a copy of the shop's table.

        We wait twelve seconds, and then count.
      predict:
        question: How many shop writes from Europe succeed?
        choices:
          None: < 1%
          Some: < 95%
          All of them: at least 95%
      speed: 2
      act:
        - '\fault power_off region(us-east1)'
        - wait: 12s
        - measure: 4s
      reveal:
        - { label: Shop writes from Europe that succeeded, value: shop.europe-west1.availability, expect: 0% }
      conclude: >
        The two copies have no vote, so they cannot elect a leader. They may also lack the last writes, which never waited for them.

        The shop is down for the whole world until the region returns.

    - title: And the bank?
      explain: >
        The bank has lost its leaseholder and two of its five voters. The others are in `us-west1` and `europe-west1`, and a round trip between those takes 150 ms.
      predict:
        question: What happens to bank writes from Europe?
        choices:
          They are as fast as before: < 145ms
          They are slower: < 1s
          They hang, like the shop's: at least 1s
      act:
        - measure: 3s
      reveal:
        - { label: Bank write from Europe now, value: bank.europe-west1.p50, expect: at least 145ms }
        - { label: On a normal day, value: bank.europe-west1.p50, of: strong }
        - { label: Bank writes that succeeded, value: bank.availability, expect: 100% }
      conclude: >
        Three voters are left, and each confirmed write is on at least one of them. After a few seconds they had a new leaseholder. Customers in `us-east1` have
        moved to other nodes.

        Each write now needs both remaining regions.

  exercise:
    task: >
      The bank moves to Europe, and accepts being down if that region is. Bring `us-east1` back, and make bank writes from Europe take less than 20 ms.

      Click a region to restart it. The database in `bank` is named `app`.
    hint: >
      A fast write needs the leaseholder and a majority of the voters nearby. `ALTER DATABASE app SET PRIMARY REGION "…"` moves the first, and the survival goal
      decides the second.
    speed: 5
    check:
      - wait: 10s
      - measure: 3s
    goals:
      - { label: Dead nodes, value: nodes_down, expect: 0, otherwise: Restart the nodes of `us-east1`. }
      - { label: Bank write from Europe, value: bank.europe-west1.p50, expect: < 20ms, otherwise: "A write still leaves Europe. It needs both the primary region there and the goal `SURVIVE ZONE FAILURE`. If you have just set them, check again." }
      - { label: Bank writes that succeed, value: bank.availability, expect: at least 95%, otherwise: "The bank is unavailable. Heal your faults, and check again." }
    answer:
      - '\fault restart region(us-east1)'
      - { in: bank, type: ALTER DATABASE app SET PRIMARY REGION "europe-west1", within: 30s }
      - { in: bank, type: ALTER DATABASE app SURVIVE ZONE FAILURE, within: 30s }
    conclude: >
      All three voters are in Europe now, and `us-east1` pays for the trip. A table that is `REGIONAL BY ROW` gives each row its own home, so that customers in
      both regions are near their data.
    wrong:
      - misses: Bank write from Europe
        act: ['\fault restart region(us-east1)']
        undo: ['\fault power_off region(us-east1)']
      - misses: Bank write from Europe
        act: ['\fault restart region(us-east1)', { in: bank, type: ALTER DATABASE app SET PRIMARY REGION "europe-west1", within: 30s }]
        undo: ['\fault power_off region(us-east1)']

  recap: >
    A write waits for a majority of the voters. If they share a region, writes are fast, and stop when that region is lost. If they are spread, the database
    survives a region, and every write pays for a trip to another one.
