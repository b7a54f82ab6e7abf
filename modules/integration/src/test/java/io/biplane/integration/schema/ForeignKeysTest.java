package io.biplane.integration.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.Contenders;
import io.biplane.integration.fixture.Contenders.Session;
import io.biplane.integration.fixture.MessageLine;
import io.biplane.integration.fixture.PortClient;
import io.biplane.integration.fixture.PostgresMessages;
import io.biplane.integration.fixture.ReplicationPair;
import io.biplane.integration.replication.FailoverTest;
import io.biplane.sql.session.StatementResult;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.function.Supplier;

/** Foreign keys among concurrent transactions, with privileges, and in backups. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ForeignKeysTest {
    private static final String LEVELS = """
            SERIALIZABLE,   SERIALIZABLE
            SERIALIZABLE,   READ COMMITTED
            READ COMMITTED, SERIALIZABLE
            READ COMMITTED, READ COMMITTED
            """;

    private final Contenders cluster = new Contenders();
    private Session child;
    private Session parent;

    ForeignKeysTest() {
        cluster.connect("root")
                .run(
                        "CREATE TABLE plain (id INT8 PRIMARY KEY, k INT8 REFERENCES t, INDEX (k))",
                        "CREATE TABLE cascading (id INT8 PRIMARY KEY, k INT8 REFERENCES t ON DELETE CASCADE, INDEX (k))");
    }

    @BeforeEach
    void connect() {
        cluster.reset("plain");
        child = cluster.connect("root");
        parent = cluster.connect("root");
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    /** A SERIALIZABLE child needs its locks against a READ COMMITTED parent. */
    private void begin(String childLevel, String parentLevel) {
        if (childLevel.equals("SERIALIZABLE") && !parentLevel.equals(childLevel)) {
            for (String kind : List.of("implicit_fk", "shared", "durable")) {
                child.run("SET enable_" + kind + "_locking_for_serializable = on");
            }
        }
        child.run("BEGIN ISOLATION LEVEL " + childLevel);
        parent.run("BEGIN ISOLATION LEVEL " + parentLevel);
    }

    @ParameterizedTest
    @CsvSource(textBlock = LEVELS)
    void when_theParentIsBeingDeleted_then_theInsertWaitsAndFails(
            String childLevel, String parentLevel) {
        begin(childLevel, parentLevel);
        parent.run("DELETE FROM t WHERE k = 1");
        Supplier<String> insert = child.start("INSERT INTO plain VALUES (1, 1)");
        assertThat(insert.get()).isEqualTo(Contenders.WAITING);

        parent.run("COMMIT");

        assertThat(cluster.await(insert)).startsWith("23503");
    }

    @ParameterizedTest
    @CsvSource(textBlock = LEVELS)
    void when_aChildIsBeingInserted_then_theDeleteWaitsAndSeesIt(
            String childLevel, String parentLevel) {
        begin(childLevel, parentLevel);
        child.run("INSERT INTO cascading VALUES (1, 1)");
        Supplier<String> delete = parent.start("DELETE FROM t WHERE k = 1");
        assertThat(delete.get()).isEqualTo(Contenders.WAITING);

        child.run("COMMIT");

        assertThat(cluster.await(delete)).isEqualTo("DELETE 1");
        assertThat(parent.run("COMMIT", "SELECT count(*) FROM cascading")).isEqualTo("[[0]]");
    }

    @ParameterizedTest
    @CsvSource(textBlock = LEVELS)
    void when_theLeasesMoveUnderBoth_then_onlyOneCommits(String childLevel, String parentLevel) {
        for (boolean deletesFirst : List.of(true, false)) {
            child.run("DELETE FROM plain WHERE true", "UPSERT INTO t VALUES (1, 10)");
            begin(childLevel, parentLevel);
            List<Session> sessions = deletesFirst ? List.of(parent, child) : List.of(child, parent);
            List<String> writes =
                    List.of("DELETE FROM t WHERE k = 1", "INSERT INTO plain VALUES (1, 1)");
            sessions.getFirst().run(writes.get(deletesFirst ? 0 : 1));
            cluster.moveLeases();
            Supplier<String> write = sessions.getLast().start(writes.get(deletesFirst ? 1 : 0));

            Supplier<String> first = sessions.getFirst().start("COMMIT");
            cluster.await(write);
            String second = sessions.getLast().result("COMMIT");

            assertThat(List.of(cluster.await(first), second)).containsOnlyOnce("COMMIT");
        }
    }

    @Test
    void when_aTableAndItsRowAreCommittedTogether_then_noServerDeletesTheParentByAnOldPlan() {
        child.run("CREATE TABLE old (k INT8 PRIMARY KEY)", "INSERT INTO old VALUES (1)");
        parent.run("DELETE FROM old WHERE k = 0");
        child.run(
                "BEGIN",
                "CREATE TABLE young (k INT8 REFERENCES old)",
                "INSERT INTO young VALUES (1)");
        Supplier<String> delete = parent.start("DELETE FROM old WHERE k = 1");

        child.run("COMMIT");

        assertThat(cluster.await(delete)).startsWith("23503");
    }

    @Test
    void when_manyRowsChange_then_theirChecksAreBatched() {
        child.run("INSERT INTO t SELECT g, 0 FROM generate_series(10, 609) g");

        StatementResult insert = cluster.test.sql(
                "main", "INSERT INTO cascading SELECT g, g FROM generate_series(10, 609) g");
        StatementResult delete = cluster.test.sql("main", "DELETE FROM t WHERE k >= 10");

        assertThat(delete.commandTag()).isEqualTo("DELETE 600");
        assertThat(insert.work().kvRequests()).isLessThan(10);
        assertThat(delete.work().kvRequests()).isLessThan(25);
        assertThat(child.run("SELECT count(*) FROM cascading")).isEqualTo("[[0]]");
    }

    @Test
    void when_aUserMayChangeOnlyOneTable_then_checksAndCascadesNeedNothingMore() {
        parent.run(
                "CREATE USER ada PASSWORD 'secret'",
                "GRANT SELECT, DELETE ON t TO ada",
                "GRANT INSERT ON plain TO ada",
                "INSERT INTO cascading VALUES (1, 1)");
        Session ada = cluster.connect("ada");

        ada.run("DELETE FROM t WHERE k = 1", "INSERT INTO plain VALUES (1, 2)");

        for (String refused : List.of(
                "CREATE TABLE own (k INT8 REFERENCES t)",
                "INSERT INTO plain VALUES (1, 2) ON CONFLICT (id) DO UPDATE SET k = NULL",
                "DELETE FROM t USING plain WHERE t.k = plain.k",
                "WITH w AS (UPDATE t SET v = 0 WHERE k = 2) SELECT 1",
                "WITH w AS (INSERT INTO plain VALUES (2, 2)) SELECT * FROM plain")) {
            assertThat(ada.result(refused)).as(refused).startsWith("42501");
        }
    }

    @Test
    void when_aCopiedRowHasNoParent_then_theErrorNamesTheConstraint() {
        PortClient.Connection connection =
                PortClient.create(cluster.test.sim, "outside").connect("n3");
        for (String message : List.of(
                "Startup database=cluster:main/defaultdb user=root",
                "Query COPY plain FROM STDIN",
                "CopyData 1\\t1\\n2\\t9\\n",
                "CopyDone")) {
            connection.send(MessageLine.bytes(message));
            cluster.test.runFor(0.3);
        }

        assertThat(PostgresMessages.lines(connection.heard.toByteArray()))
                .anyMatch(line -> line.contains("C=23503") && line.contains("n=plain_k_fkey"));
        assertThat(child.run("SELECT count(*) FROM plain")).isEqualTo("[[0]]");
    }

    @Test
    @Tag("slow")
    void when_aStandbyTakesOver_then_itEnforcesTheConstraints() {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            pair.run(ReplicationPair.STANDBY, ReplicationPair.CREATE);
            pair.run(
                    "east.main",
                    "CREATE TABLE p (k INT8 PRIMARY KEY CHECK (k > 0))",
                    "CREATE TABLE c (k INT8 REFERENCES p)",
                    "WITH parent AS (INSERT INTO p VALUES (1)) INSERT INTO c VALUES (1)");
            pair.catchUp(30);
            pair.run(ReplicationPair.STANDBY, FailoverTest.LATEST);
            FailoverTest.serve(pair, "west", 5);

            assertThat(pair.error("west.main", "DELETE FROM p")).startsWith("23503");
            assertThat(pair.error("west.main", "INSERT INTO p VALUES (0)")).startsWith("23514");
        }
    }

    @Test
    void when_tablesAreRestored_then_theirKeysReferenceTheRestoredTables() {
        String from = " FROM LATEST IN 's3://bucket/keys' WITH into_db = ";
        child.run(
                "INSERT INTO plain VALUES (1, 1)",
                "BACKUP TABLE t, plain INTO 's3://bucket/keys'",
                "CREATE DATABASE whole",
                "CREATE DATABASE part",
                "RESTORE TABLE t, plain" + from + "'whole'",
                "INSERT INTO t VALUES (7, 70)");

        assertThat(child.result("INSERT INTO whole.plain VALUES (2, 7)")).startsWith("23503");
        assertThat(child.result("DELETE FROM whole.t WHERE k = 1")).startsWith("23503");
        assertThat(child.result("RESTORE TABLE plain" + from + "'part'"))
                .contains("cannot restore table \"plain\" without referenced table \"t\"");
        child.run(
                "RESTORE TABLE plain" + from + "'part', skip_missing_foreign_keys",
                "INSERT INTO part.plain VALUES (2, 99)");
    }
}
