# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: the primary region is lost, under each survival goal
description: >-
  With SURVIVE ZONE FAILURE all voters are in the primary region, so writes are fast and the data is unavailable until the region is back.
  With SURVIVE REGION FAILURE each write waits for a second region, and the loss costs a lease failover (docs/regions.md).

clusters:
  world: { nodes: 9, regions: [us-east1, us-west1, europe-west1], storage: heap }

network:
  region_pairs:
    us-east1: { us-west1: 32ms ± 1ms, europe-west1: 45ms ± 1ms }
    us-west1: { europe-west1: 70ms ± 1ms }

setup: [accounts.sql]

variants:
  zone: {}
  region: { setup: [accounts.sql, survive-region.sql] }

files:
  accounts.sql: |
    CREATE DATABASE bank PRIMARY REGION "us-east1" REGIONS "us-east1", "us-west1", "europe-west1";
    CREATE TABLE accounts (id INT8 PRIMARY KEY, balance INT8 NOT NULL);
    INSERT INTO accounts SELECT generate_series(1, 200), 100;
  survive-region.sql: |
    ALTER DATABASE bank SURVIVE REGION FAILURE;
  balance.sql: |
    \set id random(1, 200)
    SELECT balance FROM accounts WHERE id = :id;
  transfer.sql: |
    \set from random(1, 100)
    \set to random(101, 200)
    UPDATE accounts SET balance = balance + CASE id WHEN :from THEN -1 ELSE 1 END WHERE id IN (:from, :to);

load:
  bank:
    workload: sql
    database: bank
    regions: { us-east1: 50%, us-west1: 25%, europe-west1: 25% }
    clients: 24
    rate: 30/s
    max_tries: 5
    timeout: 5s
    scripts: { balance.sql: 2, transfer.sql: 1 }

timeline:
  - { at: 5s, id: lost, power_off: { node: region(us-east1) }, for: 15s }

horizon: 30s

expect:
  always:
    - sql: SELECT sum(balance) = 20000 FROM accounts
  before: { bank.us-east1.balance.p50: < 5ms }
  before with zone: { bank.us-east1.transfer.p50: < 10ms }
  before with region: { bank.us-east1.transfer.p50: "> 60ms" }
  during lost with zone: { bank.unavailable: at least 15s }
  during lost with region: { bank.unavailable: < 9s }
  within 5s of lost: { bank.errors: 0 }
