-- Reads one balance.
\set account random(1, 1000 * :scale)
SELECT abalance FROM pgbench_accounts WHERE aid = :account;
