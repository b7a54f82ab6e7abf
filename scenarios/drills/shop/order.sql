\set n random(1, 20)
\set total random(1, 500)
INSERT INTO orders (crdb_region, customer, total) VALUES (':region', ':n@:region', :total);
