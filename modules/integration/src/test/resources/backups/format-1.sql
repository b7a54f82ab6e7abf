CREATE DATABASE shop
CREATE TABLE shop.orders (id INT8 PRIMARY KEY, who STRING UNIQUE, total DECIMAL(8,2) DEFAULT 1.5, paid BOOL, placed TIMESTAMPTZ, tag UUID, raw BYTES, weight FLOAT8, INDEX unpaid (total DESC) STORING (who) WHERE NOT paid)
INSERT INTO shop.orders VALUES (1, 'ann', 12.50, true, '2025-06-01 12:00:00+00', '00000000-0000-4000-8000-000000000001', 'abc', 0.25), (2, 'zoë', 3, false, NULL, NULL, NULL, NULL)
CREATE TABLE notes (topic STRING, day INT4, PRIMARY KEY (topic, day))
INSERT INTO notes VALUES ('first', -1)
CREATE USER ann WITH PASSWORD 'fixture'
GRANT admin TO ann
ALTER TABLE shop.orders CONFIGURE ZONE USING gc.ttlseconds = 700
SET CLUSTER SETTING sql.defaults.distsql = 'off'
CREATE EXTERNAL CONNECTION archive AS 's3://bucket/archive'
BACKUP INTO 's3://bucket/c'
DELETE FROM shop.orders WHERE id = 1
INSERT INTO shop.orders (id, who, paid) VALUES (3, 'bob', false)
DROP TABLE notes
BACKUP INTO LATEST IN 's3://bucket/c' WITH revision_history
