# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a ride-sharing schema before and after its localities are set
description: >-
  All tables start in the primary region, so each statement from Europe crosses the ocean. Under load, riders and rides become regional
  by row and the promo codes global. Every region then finds its riders, checks codes and starts rides locally (docs/regions.md).

clusters:
  world: { nodes: 9, regions: [us-east1, us-west1, europe-west1], storage: heap }

network:
  region_pairs:
    us-east1: { us-west1: 32ms ± 1ms, europe-west1: 45ms ± 1ms }
    us-west1: { europe-west1: 70ms ± 1ms }

setup: [schema.sql]

files:
  schema.sql: |
    CREATE DATABASE rides PRIMARY REGION "us-east1" REGIONS "us-east1", "us-west1", "europe-west1";
    CREATE TABLE promo_codes (code INT8 PRIMARY KEY, percent INT8 NOT NULL);
    CREATE TABLE riders (email STRING PRIMARY KEY, region crdb_internal_region NOT NULL, name STRING NOT NULL);
    CREATE TABLE rides (
      id UUID PRIMARY KEY DEFAULT gen_random_uuid(),
      region crdb_internal_region NOT NULL,
      rider STRING NOT NULL REFERENCES riders,
      code INT8 REFERENCES promo_codes
    );
    INSERT INTO promo_codes SELECT n, 5 * n FROM generate_series(1, 5) AS n;
    INSERT INTO riders
      SELECT n::STRING || '@' || region, region::crdb_internal_region, 'rider ' || n::STRING
      FROM generate_series(1, 20) AS n, (VALUES ('us-east1'), ('us-west1'), ('europe-west1')) AS regions (region);
  profile.sql: |
    \set n random(1, 20)
    SELECT name FROM riders WHERE email = ':n@:region' \gset
  promo.sql: |
    \set code random(1, 5)
    SELECT percent FROM promo_codes WHERE code = :code \gset
  ride.sql: |
    \set n random(1, 20)
    \set code random(1, 5)
    INSERT INTO rides (region, rider, code) VALUES (':region', ':n@:region', :code);

load:
  app:
    workload: sql
    database: rides
    regions: { us-east1: 34%, us-west1: 33%, europe-west1: 33% }
    clients: 9
    rate: 12/s
    max_tries: 5
    scripts: { profile.sql: 1, promo.sql: 1, ride.sql: 1 }

timeline:
  - at: 6s
    id: localities
    sql:
      virtual_cluster: main
      statement: |
        ALTER TABLE rides.promo_codes SET LOCALITY GLOBAL;
        ALTER TABLE rides.riders SET LOCALITY REGIONAL BY ROW AS region;
        ALTER TABLE rides.rides SET LOCALITY REGIONAL BY ROW AS region;

horizon: 30s

strict: true

expect:
  always:
    - zones_obeyed
    - name: each ride is in its rider's region
      sql: SELECT rides.id FROM rides JOIN riders ON riders.email = rides.rider WHERE rides.region != riders.region
      rows: []
  overall: { app.errors: 0 }
  before: { app.europe-west1.p50: "> 85ms", app.us-west1.p50: "> 60ms", app.us-east1.p50: < 10ms }
  within 8s of localities: { app.profile.p90: < 5ms, app.promo.p90: < 5ms, app.ride.p90: < 15ms }
