-- Books an amount on an account only, which avoids the contended rows.
\set account random(1, 1000 * :scale)
\set teller random(1, 10 * :scale)
\set branch random(1, :scale)
\set amount random(-5000, 5000)
BEGIN;
UPDATE pgbench_accounts SET abalance = abalance + :amount WHERE aid = :account;
SELECT abalance FROM pgbench_accounts WHERE aid = :account;
INSERT INTO pgbench_history VALUES (:teller, :branch, :account, :amount, current_timestamp, 'simple-update');
COMMIT;
