# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a global table under clock offsets
description: >-
  Every region reads prices from its own replica, while clocks differ by up to 300 ms. A write takes about 800 ms, and is then announced in a
  regional table. A client that has seen the announcement must not read an older price (docs/regions.md).

clusters:
  world: { nodes: 9, regions: [us-east1, us-west1, europe-west1], storage: heap }

network:
  region_pairs:
    us-east1: { us-west1: 32ms ± 1ms, europe-west1: 45ms ± 1ms }
    us-west1: { europe-west1: 70ms ± 1ms }

clocks: { offset: 25ms }

# The readers lag the writer, which is where a read could miss a write. A reader whose clock is far ahead would ask the leaseholder.
timeline:
  - { at: 0s, clock_jump: { node: region(us-east1), by: 250ms } }

setup: [schema.sql]

files:
  schema.sql: |
    CREATE DATABASE shop PRIMARY REGION "us-east1" REGIONS "us-east1", "us-west1", "europe-west1";
    CREATE TABLE prices (item INT8 PRIMARY KEY, version INT8 NOT NULL) LOCALITY GLOBAL;
    CREATE TABLE announcements (version INT8 PRIMARY KEY);
    CREATE TABLE stale_reads (region STRING, announced INT8, seen INT8);
    INSERT INTO prices SELECT generate_series(1, 20), 0;
    INSERT INTO announcements VALUES (0);
  browse.sql: |
    \set item random(2, 20)
    SELECT version FROM prices WHERE item = :item \gset
  reprice.sql: |
    UPDATE prices SET version = version + 1 WHERE item = 1 RETURNING version \gset
    INSERT INTO announcements VALUES (:version);
  verify.sql: |
    SELECT max(version) AS announced FROM announcements \gset
    SELECT version AS seen FROM prices WHERE item = 1 \gset
    \if :seen < :announced
      INSERT INTO stale_reads VALUES (':region', :announced, :seen);
    \endif

load:
  readers:
    workload: sql
    database: shop
    regions: { us-east1: 34%, us-west1: 33%, europe-west1: 33% }
    clients: 9
    rate: 18/s
    scripts: { browse.sql: 1 }
  auditors:
    workload: sql
    database: shop
    regions: { us-east1: 34%, us-west1: 33%, europe-west1: 33% }
    clients: 9
    rate: 9/s
    scripts: { verify.sql: 1 }
  writer: { workload: sql, database: shop, region: us-east1, clients: 1, model: closed, scripts: { reprice.sql: 1 } }

horizon: 10s

expect:
  always:
    - name: no read misses an announced price
      sql: SELECT * FROM stale_reads
      rows: []
    - sql: SELECT max(version) >= 5 FROM announcements
  overall: { readers.us-west1.p50: < 5ms, readers.europe-west1.p50: < 5ms, writer.p50: "> 500ms", writer.p90: < 1.5s, auditors.errors: 0 }
