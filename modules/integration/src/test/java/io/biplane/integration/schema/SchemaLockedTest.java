package io.biplane.integration.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.ClusterVersion;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.sql.error.SqlError;

import org.junit.jupiter.api.Test;

/** Sources: CockroachDB "Online Schema Changes" of 26.2, and the release notes of 26.1. */
class SchemaLockedTest {
    @Test
    void when_aReleaseLocksNewTables_then_onlyChangesThatCanUnlockThemRun() {
        try (TestCluster test = TestCluster.up(TestCluster.standard(new ClusterVersion(26, 3)))) {
            TestClient client = test.client("c1");
            client.connect("n1", "main");
            for (String line : """
                          | CREATE TABLE t (k INT8 PRIMARY KEY, v INT8 NOT NULL)
                          | CREATE TABLE open (k INT8 PRIMARY KEY) WITH (schema_locked = false)
                          | ALTER TABLE t ADD a INT8
                    57000 | ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY (v)
                    57000 | ALTER TABLE t SET LOCALITY GLOBAL
                    57000 | ALTER TABLE t SET (schema_locked = false), ADD b INT8
                          | SET autocommit_before_ddl = off
                          | BEGIN
                          | CREATE TABLE new (k INT8 PRIMARY KEY)
                          | ALTER TABLE new ADD a INT8
                          | ALTER TABLE open ADD a INT8
                    57000 | CREATE INDEX ON t (v)
                          | ROLLBACK
                          | BEGIN
                    22023 | ALTER TABLE t SET (schema_locked = false)
                          | ROLLBACK
                          | SET CLUSTER SETTING sql.schema.auto_unlock.enabled = false
                    57000 | CREATE INDEX ON t (v)
                          | ALTER TABLE t SET (schema_locked = false)
                          | ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY (v)
                    """.lines().toList()) {
                String[] cells = line.split("\\|", 2);
                assertThat(client.execute(cells[1]).error().map(SqlError::code).orElse(""))
                        .as(line)
                        .isEqualTo(cells[0].strip());
            }
        }
    }
}
