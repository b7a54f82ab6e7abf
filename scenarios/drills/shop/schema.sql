CREATE DATABASE shop PRIMARY REGION east REGIONS east, west, eu;

CREATE TABLE customers (email STRING PRIMARY KEY) LOCALITY REGIONAL BY ROW;

CREATE TABLE orders (
  id UUID PRIMARY KEY DEFAULT gen_random_uuid(),
  customer STRING NOT NULL,
  total INT8 NOT NULL,
  address STRING NOT NULL DEFAULT repeat('x', 200),
  INDEX (customer),
  FOREIGN KEY (crdb_region, customer) REFERENCES customers (crdb_region, email)
) LOCALITY REGIONAL BY ROW;

INSERT INTO customers (crdb_region, email)
  SELECT region::crdb_internal_region, n::STRING || '@' || region
  FROM generate_series(1, 20) AS n, (VALUES ('east'), ('west'), ('eu')) AS regions (region);

INSERT INTO orders (crdb_region, customer, total)
  SELECT crdb_region, email, 10 * n FROM customers, generate_series(1, 2) AS n;
