package io.biplane.integration.schema;

import static io.biplane.integration.fixture.UserSessions.answer;
import static io.biplane.integration.fixture.UserSessions.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.BackupCluster;
import io.biplane.integration.fixture.MessageLine;
import io.biplane.integration.fixture.PortClient;
import io.biplane.integration.fixture.PostgresMessages;
import io.biplane.integration.fixture.ReplicationPair;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.integration.fixture.UserSessions;
import io.biplane.integration.replication.FailoverTest;
import io.biplane.testbed.cluster.SimCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

/** Schemas, views, enums and sequences across nodes, users, backups and replication. */
class SchemaObjectsTest {
    private static final String URI = "'s3://bucket/c'";

    private static final String[] SHOP = {
        "CREATE DATABASE shop",
        "CREATE SCHEMA shop.app",
        "CREATE TYPE shop.app.state AS ENUM ('new', 'paid')",
        "CREATE SEQUENCE shop.codes START 100",
        "USE shop",
        "SET serial_normalization = sql_sequence",
        "CREATE TABLE app.orders (id SERIAL PRIMARY KEY, n INT8 GENERATED ALWAYS AS IDENTITY (START 10),"
                + " code INT8 DEFAULT nextval('codes'), state app.state DEFAULT 'new', INDEX (state))",
        "INSERT INTO app.orders (state) VALUES ('paid'), ('new')",
        "CREATE VIEW paid AS SELECT id FROM app.orders WHERE state >= 'paid'::app.state",
        "COMMENT ON DATABASE shop IS 'the shop'",
        "COMMENT ON COLUMN app.orders.code IS 'printed'"
    };

    private static UserSessions sessions() {
        return new UserSessions(BackupCluster.config(), "main");
    }

    /** Checks a copy of {@link #SHOP} in the client's current database. */
    private static void checkCopy(TestClient client) {
        assertThat(answer(client, "INSERT INTO app.orders DEFAULT VALUES RETURNING *"))
                .isEqualTo("[[3, 12, 102, new]]");
        run(
                client,
                "ALTER TYPE app.state ADD VALUE 'sent'",
                "UPDATE app.orders SET state = 'sent' WHERE id = 2");
        assertThat(answer(client, "SELECT id FROM paid ORDER BY id")).isEqualTo("[[1], [2]]");
        assertThat(
                        answer(
                                client,
                                "SELECT col_description('app.orders'::REGCLASS, 3), pg_get_serial_sequence('app.orders', 'id')"))
                .isEqualTo("[[printed, app.orders_id_seq]]");
        assertThat(
                        answer(
                                client,
                                "SELECT shobj_description(oid, 'pg_database') FROM pg_database WHERE datname = current_database()"))
                .isEqualTo("[[the shop]]");
        assertThat(answer(client, "DROP TABLE app.orders")).startsWith("2BP01");
    }

    @Test
    void when_aRestoreRenamesTheDatabase_then_storedSqlNamesTheNewOne() {
        try (UserSessions sessions = sessions()) {
            sessions.root(
                    "CREATE DATABASE shop",
                    "CREATE DATABASE other",
                    "USE shop",
                    "CREATE TYPE mood AS ENUM ('ok', 'bad')",
                    "CREATE SEQUENCE s",
                    "CREATE TABLE t (k INT8 PRIMARY KEY DEFAULT nextval('shop.public.s'),"
                            + " shop STRING, m shop.mood DEFAULT 'ok')",
                    "INSERT INTO t (shop) VALUES ('shop.public.t')",
                    "CREATE VIEW a AS SELECT shop.public.t.k FROM t",
                    "CREATE VIEW b AS SELECT shop.t.k FROM shop.t WHERE m = 'ok'::shop.mood",
                    "CREATE VIEW c AS SELECT shop.k FROM shop.public.t AS shop"
                            + " WHERE shop = 'shop.public.t'",
                    // Here shop is a schema.
                    "CREATE SCHEMA shop",
                    "CREATE TABLE shop.u AS SELECT 1 AS k",
                    "CREATE VIEW d AS SELECT shop.u.k FROM shop.u",
                    "USE defaultdb",
                    "BACKUP DATABASE shop INTO " + URI,
                    "DROP DATABASE shop CASCADE",
                    "RESTORE DATABASE shop FROM LATEST IN " + URI + " WITH new_db_name = 'New one'",
                    "RESTORE TABLE shop.* FROM LATEST IN " + URI + " WITH into_db = 'other'");

            for (String database : List.of("\"New one\"", "other")) {
                sessions.root("USE " + database);
                assertThat(answer(
                                        sessions.root,
                                        "SELECT definition FROM pg_views WHERE schemaname = 'public' ORDER BY viewname")
                                .replace("\"public\"", "public"))
                        .isEqualTo(("[[SELECT DB.public.t.k FROM t],"
                                        + " [SELECT DB.t.k FROM DB.public.t WHERE (m = CAST('ok' AS \"public.mood\"))],"
                                        + " [SELECT shop.k FROM DB.public.t AS shop WHERE (shop = 'shop.public.t')],"
                                        + " [SELECT shop.u.k FROM shop.u]]")
                                .replace("DB", database));
                assertThat(answer(sessions.root, "SELECT * FROM a, b, c, d"))
                        .isEqualTo("[[1, 1, 1, 1]]");
                assertThat(answer(sessions.root, "INSERT INTO t DEFAULT VALUES RETURNING k, m"))
                        .isEqualTo("[[2, ok]]");
                assertThat(answer(sessions.root, "SHOW CREATE TABLE t")).doesNotContain("shop.");
            }
        }
    }

    @Test
    void when_aDatabaseGetsAnotherName_then_itsRegclassLiteralsNameItsOwnObjects() {
        try (UserSessions sessions = sessions()) {
            sessions.root(
                    "CREATE DATABASE shop",
                    "CREATE DATABASE other",
                    "USE shop",
                    "CREATE TYPE mood AS ENUM ('ok')",
                    "CREATE TABLE t (k INT8 PRIMARY KEY)",
                    "CREATE TABLE log (a OID DEFAULT 'shop.public.t'::REGCLASS,"
                            + " b REGCLASS DEFAULT 'shop.t', c STRING DEFAULT 'shop.public.t')",
                    "CREATE VIEW v AS SELECT 'shop.public.t'::REGCLASS AS a, CAST('shop.t' AS REGCLASS) AS b,"
                            + " 'shop.public.t_pkey'::REGCLASS AS c, 'shop.public.mood'::REGTYPE AS d",
                    "BACKUP DATABASE shop INTO " + URI,
                    "RESTORE DATABASE shop FROM LATEST IN " + URI + " WITH new_db_name = 'New one'",
                    "RESTORE TABLE shop.* FROM LATEST IN " + URI + " WITH into_db = 'other'",
                    "USE defaultdb",
                    "ALTER DATABASE shop RENAME TO renamed");

            for (String database : List.of("\"New one\"", "other", "renamed")) {
                sessions.root("USE " + database);
                assertThat(
                                answer(
                                        sessions.root,
                                        "SELECT a = 't'::REGCLASS, b = a, c = 't_pkey'::REGCLASS, d = 'mood'::REGTYPE FROM v"))
                        .isEqualTo("[[true, true, true, true]]");
                assertThat(
                                answer(
                                        sessions.root,
                                        "INSERT INTO log DEFAULT VALUES RETURNING a = 't'::REGCLASS, b = a, c"))
                        .isEqualTo("[[true, true, shop.public.t]]");
            }
        }
    }

    @Test
    void when_aDatabaseWithEveryKindOfObjectIsRestored_then_theCopyIsWholeAndApart() {
        try (UserSessions sessions = sessions()) {
            TestClient root = sessions.root;
            sessions.root(SHOP);
            sessions.root(
                    "BACKUP INTO " + URI,
                    "RESTORE DATABASE shop FROM LATEST IN " + URI + " WITH new_db_name = 'copy'",
                    "USE copy");
            checkCopy(root);
            assertThat(answer(root, "SELECT nextval('shop.public.codes'), count(*) FROM shop.paid"))
                    .isEqualTo("[[102, 1]]");

            // A table brings its own sequences, and finds its schema, its type and the other
            // sequence.
            assertThat(answer(
                            root,
                            "RESTORE TABLE shop.paid FROM LATEST IN " + URI
                                    + " WITH into_db = 'postgres'"))
                    .contains("cannot restore view \"paid\" without referenced table");
            sessions.root(
                    "USE shop",
                    "DROP TABLE app.orders CASCADE",
                    "SET search_path = app",
                    "RESTORE TABLE orders, public.codes FROM LATEST IN " + URI);
            assertThat(answer(
                            root, "INSERT INTO orders (state) VALUES ('paid'::state) RETURNING *"))
                    .isEqualTo("[[3, 12, 103, paid]]");
            sessions.root(
                    "BACKUP TABLE orders, public.codes INTO 's3://bucket/one'",
                    "RESTORE TABLE orders, public.codes FROM LATEST IN 's3://bucket/one' WITH into_db = 'postgres'");
            assertThat(answer(root, "INSERT INTO postgres.app.orders DEFAULT VALUES RETURNING *"))
                    .isEqualTo("[[4, 13, 104, new]]");

            TestClient other = sessions.test.client("other");
            other.connect("n3", "other");
            run(other, "RESTORE FROM LATEST IN " + URI, "USE shop");
            checkCopy(other);
            run(other, "USE defaultdb", "DROP DATABASE shop CASCADE", "CREATE DATABASE shop");
            assertThat(answer(other, "CREATE TABLE shop.app.t (k INT8)")).startsWith("3F000");
            run(other, "CREATE SCHEMA shop.app", "CREATE SEQUENCE shop.codes");
        }
    }

    @Test
    @Tag("slow")
    void when_aStandbyFailsOver_then_itHasEveryKindOfObject() {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            pair.run("east.main", "CREATE TYPE state AS ENUM ('new', 'paid')", "CREATE SCHEMA app");
            pair.run(ReplicationPair.STANDBY, ReplicationPair.CREATE);
            pair.catchUp(20);
            pair.run(
                    "east.main",
                    "CREATE TABLE app.orders (id INT8 GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY, state state)",
                    "INSERT INTO app.orders (state) VALUES ('paid'), ('new')",
                    "CREATE VIEW paid AS SELECT * FROM app.orders WHERE state = 'paid'");
            pair.catchUp(20);
            pair.run(ReplicationPair.STANDBY, FailoverTest.LATEST);
            FailoverTest.serve(pair, "west", 30);

            pair.run("west.main", "INSERT INTO app.orders (state) VALUES ('paid')");
            assertThat(pair.rows("west.main", "SELECT * FROM paid ORDER BY id"))
                    .containsExactly("1 paid", "3 paid");
        }
    }

    @Test
    @Tag("slow")
    void when_aStandbyFailsOverDuringABackfill_then_theChangeCompletesThere() {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            pair.load("east.main", 2_500);
            pair.run(ReplicationPair.STANDBY, ReplicationPair.CREATE);
            pair.catchUp(20);
            SimCluster east = pair.clusters.of("east.main");
            var tenant = east.storedTables().tenantOf("main").orElseThrow();
            east.runSql("main", "ALTER TABLE t ADD n SERIAL UNIQUE", result -> {});
            while (east.storedTables()
                    .jobsOf(tenant)
                    .noneMatch(job -> job.progress().state().length > 0)) {
                pair.sim.runFor(2_000_000);
            }
            String during = pair.rows(ReplicationPair.PRIMARY, "SELECT cluster_logical_timestamp()")
                    .get(0);
            pair.catchUp(20);
            pair.run(
                    ReplicationPair.STANDBY,
                    "ALTER VIRTUAL CLUSTER main COMPLETE REPLICATION TO SYSTEM TIME '" + during
                            + "'");
            FailoverTest.serve(pair, "west", 30);

            assertThat(pair.rows("west.main", "SELECT * FROM t WHERE k = 1"))
                    .containsExactly("1 value 1");
            pair.run(
                    "west.main",
                    "SHOW JOBS WHEN COMPLETE (SELECT job_id FROM [SHOW JOBS] WHERE job_type = 'SCHEMA CHANGE')");
            assertThat(pair.rows("west.main", "SELECT count(DISTINCT n) FROM t WHERE n > 0"))
                    .containsExactly("2500");
        }
    }

    @Test
    void when_aUserOnAnotherNodeUsesObjects_then_privilegesAndChangesHoldAtOnce() {
        try (UserSessions sessions = sessions()) {
            TestClient ada = sessions.ada;
            sessions.root(SHOP);
            run(ada, "USE shop");

            // A view reads with its owner's privileges.
            assertThat(answer(ada, "TABLE paid")).endsWith("SELECT privilege on relation paid");
            sessions.root(
                    "GRANT SELECT ON paid TO ada",
                    "GRANT INSERT, SELECT ON ALL TABLES IN SCHEMA app TO ada");
            assertThat(answer(ada, "TABLE paid")).isEqualTo("[[1]]");
            assertThat(answer(ada, "CREATE VIEW mine AS TABLE app.orders"))
                    .endsWith("USAGE privilege on schema app");
            sessions.root("ALTER VIEW paid OWNER TO staff");
            assertThat(answer(ada, "TABLE paid"))
                    .isEqualTo(
                            "42501 user staff does not have SELECT privilege on relation orders");
            sessions.root("GRANT SELECT ON app.orders TO ops", "GRANT ops TO staff");
            assertThat(answer(ada, "TABLE paid")).isEqualTo("[[1]]");

            // Only the sequences that the table owns come with INSERT.
            sessions.root("GRANT USAGE ON SCHEMA app TO ada");
            String insert = "INSERT INTO app.orders (state) VALUES ($1) RETURNING code";
            assertThat(answer(ada, "INSERT INTO app.orders DEFAULT VALUES"))
                    .endsWith("privilege on sequence codes");
            assertThat(answer(ada, "SELECT nextval('app.orders_id_seq')")).startsWith("42501");
            sessions.root("GRANT USAGE ON ALL SEQUENCES IN SCHEMA public TO ada");
            run(ada, "PREPARE add AS " + insert);
            assertThat(answer(ada, "EXECUTE add ('new')")).isEqualTo("[[102]]");
            assertThat(answer(ada, "SELECT setval('codes', 1)"))
                    .endsWith("UPDATE privilege on sequence codes");
            sessions.root("ALTER TYPE app.state ADD VALUE 'sent'");
            assertThat(answer(ada, "EXECUTE add ('sent')")).isEqualTo("[[103]]");

            // The same text has another plan for another search path, and for a name that appears.
            sessions.root("CREATE SCHEMA AUTHORIZATION ada");
            assertThat(answer(ada, "SELECT count(*) FROM paid")).isEqualTo("[[2]]");
            sessions.root("CREATE TABLE ada.paid (k INT8)", "GRANT SELECT ON ada.paid TO ada");
            assertThat(answer(ada, "SELECT count(*) FROM paid")).isEqualTo("[[0]]");
            TestClient root = sessions.test.client("second");
            root.connect("n2", "main");
            run(root, "USE shop");
            assertThat(answer(root, "SELECT count(*) FROM paid")).isEqualTo("[[2]]");
            assertThat(answer(ada, "DROP SCHEMA app CASCADE"))
                    .isEqualTo("42501 must be owner of schema app");
            assertThat(answer(root, "DROP USER ada")).startsWith("2BP01");

            // The job's backfill takes no values.
            assertThat(answer(root, "ALTER TABLE app.orders ADD m INT8 DEFAULT nextval('codes')"))
                    .startsWith("0A000 filling a new column from a sequence");
        }
    }

    @Test
    void when_aForeignKeyLeadsToATableThatTheUserCannotSee_then_onlyItsNameIsShown() {
        try (UserSessions sessions = sessions()) {
            sessions.root(
                    "CREATE TABLE parent (k INT8 PRIMARY KEY, secret INT8)",
                    "CREATE TABLE child (p INT8 REFERENCES parent)",
                    "REVOKE CONNECT ON DATABASE defaultdb FROM public",
                    "GRANT SELECT ON child TO ada");
            for (String show : List.of(
                    "SHOW CREATE ALL TABLES",
                    "SHOW CREATE TABLE child",
                    "SHOW CONSTRAINTS FROM child")) {
                assertThat(answer(sessions.ada, show))
                        .contains("parent(k)")
                        .doesNotContain("secret");
            }
        }
    }

    @Test
    void when_enumsCrossTheWire_then_theyHaveTheirOidAndAreLabelsInBothFormats() {
        try (TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4))) {
            PortClient.Connection connection =
                    PortClient.create(test.sim, "outside").connect("n1");
            Stream.of(
                            "Startup user=root database=cluster:main/defaultdb",
                            "Query CREATE TYPE e AS ENUM ('a')",
                            "Query CREATE TABLE t (k INT8 GENERATED BY DEFAULT AS IDENTITY, v e)",
                            "Parse add 100104 INSERT INTO t (v) VALUES ($1) RETURNING v",
                            "Describe S add",
                            "Sync",
                            "Query ALTER TYPE e ADD VALUE 'b'",
                            "Bind - add b",
                            "Execute - 0",
                            "Bind - add [1] x'62'",
                            "Execute - 0",
                            "Bind - add x'63'",
                            "Execute - 0",
                            "Sync",
                            "Query COPY t FROM STDIN",
                            "CopyData 7\\tb\\n",
                            "CopyDone")
                    .forEach(line -> {
                        connection.send(MessageLine.bytes(line));
                        test.runFor(line.startsWith("Query") ? 3 : 0.2);
                    });

            List<String> lines = PostgresMessages.lines(connection.heard.toByteArray());
            assertThat(lines).contains("ParameterDescription 100104", "CommandComplete COPY 1");
            assertThat(lines)
                    .anyMatch(line -> line.startsWith("RowDescription") && line.contains("100104"));
            assertThat(lines)
                    .filteredOn(line -> line.startsWith("DataRow"))
                    .containsExactly("DataRow 'b'", "DataRow 'b'");
            assertThat(lines)
                    .filteredOn(line -> line.startsWith("Error"))
                    .singleElement()
                    .asString()
                    .contains("22P02");
        }
    }
}
