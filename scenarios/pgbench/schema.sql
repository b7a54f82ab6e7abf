-- The tables of pgbench at scale 1, with 1,000 accounts in place of 100,000.
CREATE TABLE pgbench_branches (bid INT4 PRIMARY KEY, bbalance INT4 NOT NULL DEFAULT 0);
CREATE TABLE pgbench_tellers (tid INT4 PRIMARY KEY, bid INT4 NOT NULL, tbalance INT4 NOT NULL DEFAULT 0);
CREATE TABLE pgbench_accounts (aid INT4 PRIMARY KEY, bid INT4 NOT NULL, abalance INT4 NOT NULL DEFAULT 0);
CREATE TABLE pgbench_history (tid INT4, bid INT4, aid INT4, delta INT4, mtime TIMESTAMP, script TEXT);

INSERT INTO pgbench_branches (bid) VALUES (1);
INSERT INTO pgbench_tellers (tid, bid) SELECT g, 1 FROM generate_series(1, 10) AS g;
INSERT INTO pgbench_accounts (aid, bid) SELECT g, 1 FROM generate_series(1, 1000) AS g;
