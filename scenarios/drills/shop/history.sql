-- A customer's orders. The join compares the regions, so it stays in the customer's.
\set n random(1, 20)
SELECT o.id, o.total
  FROM customers AS c JOIN orders AS o ON o.crdb_region = c.crdb_region AND o.customer = c.email
  WHERE c.email = ':n@:region';
