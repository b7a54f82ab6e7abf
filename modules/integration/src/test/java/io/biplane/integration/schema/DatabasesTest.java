package io.biplane.integration.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.integration.fixture.MessageLine;
import io.biplane.integration.fixture.PortClient;
import io.biplane.integration.fixture.PostgresMessages;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kernel.fault.ActiveFault;
import io.biplane.kernel.fault.HostFault;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.session.StatementResult;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Arrays;
import java.util.List;

/** Databases in a whole cluster: leases, flows, users and virtual clusters. */
class DatabasesTest {
    private static final String CREATE = "CREATE TABLE shop.t (k INT8 PRIMARY KEY, v STRING)";

    private TestCluster test;
    private TestClient changer;
    private TestClient user;

    /** The user's session is on n3, in database shop, and has written to its table. */
    @BeforeEach
    void up() {
        test = TestCluster.up(TestCluster.standard(TestCluster.V25_4));
        test.cluster
                .ranges()
                .forEach(range -> test.cluster.transferLease(range.id(), new NodeId(1)));
        changer = on("n1", "c1");
        user = on("n3", "c2");
        seconds(changer, "CREATE DATABASE shop", CREATE);
        test.runFor(2);
        seconds(user, "USE shop", "INSERT INTO t VALUES (0, 'old')");
    }

    @AfterEach
    void down() {
        test.close();
    }

    /** A lease lasts 40 s and is renewed every 13 s. */
    @ParameterizedTest
    @CsvSource({"3, 3, 4", "90, 27, 41"})
    void when_aServerIsStuck_then_dropDatabaseWaitsAndNoLaterWriteSucceeds(
            long stuckSeconds, double least, double most) {
        stallServer(stuckSeconds);

        assertThat(seconds(changer, "DROP DATABASE shop")).isBetween(least, most);

        assertThat(code(user, "INSERT INTO t VALUES (1, 'lost')")).isEqualTo("3D000");
    }

    @Test
    void when_aNodeIsDead_then_createDatabaseDoesNotWait() {
        test.cluster.node("n3").kill();

        assertThat(seconds(changer, "CREATE DATABASE other")).isLessThan(1);
    }

    @Test
    void when_aDatabaseIsDroppedAfterATransactionsLeaseHasExpired_then_itsWritesDoNotCommit() {
        seconds(user, "BEGIN", "INSERT INTO t VALUES (1, 'lost')");
        stall();
        seconds(changer, "DROP DATABASE shop", "CREATE DATABASE shop", CREATE);

        assertThat(code(user, "COMMIT")).isEqualTo("40001");
        assertThat(user.execute("SELECT k FROM t").rows()).isEmpty();
    }

    @Test
    void when_aDatabaseIsRecreatedWhileItsDropWaits_then_noAcknowledgedInsertIsLost() {
        TestClient creator = on("n2", "c3");
        stallServer(5);
        changer.send("DROP DATABASE shop");
        test.runFor(1.5);

        seconds(creator, "CREATE DATABASE shop", CREATE);
        seconds(user, "INSERT INTO t VALUES (2, 'new')");

        test.runFor(6);
        assertThat(creator.execute("SELECT k FROM shop.t").rows()).hasToString("[[2]]");
    }

    @Test
    void when_aTransactionReplacesADatabase_then_anInsertAfterTheNewTableWasSeenIsInIt() {
        TestClient observer = on("n2", "c3");
        seconds(changer, "BEGIN", "DROP DATABASE shop", "CREATE DATABASE shop", CREATE);
        stallServer(5);
        changer.send("COMMIT");
        for (int look = 0; !observer.execute("SELECT k FROM shop.t").rows().isEmpty(); look++) {
            assertThat(look).as("the new table appears").isLessThan(200);
            test.runFor(0.25);
        }

        seconds(user, "INSERT INTO t VALUES (2, 'new')");

        test.runFor(6);
        assertThat(observer.execute("SELECT k FROM shop.t").rows()).hasToString("[[2]]");
    }

    @Test
    void when_aDatabaseComesAndGoesBetweenTwoReadsOfAServer_then_itIsGoneThereToo() {
        ActiveFault stuck = stall();
        seconds(changer, "CREATE DATABASE brief");
        seconds(user, "USE brief");
        test.sim.at(test.sim.nowNanos() + 1_000_000_000L, stuck::end);

        seconds(changer, "DROP DATABASE brief");

        assertThat(code(user, "USE brief")).isEqualTo("3D000");
    }

    @Test
    void when_aQueryIsDistributed_then_itsFlowsReadTheCurrentDatabase() {
        seconds(
                changer,
                "CREATE TABLE t (k INT8 PRIMARY KEY, v STRING)",
                "INSERT INTO t VALUES (1, 'default')");
        seconds(user, "SET distsql = always");

        StatementResult inShop = user.execute("SELECT max(v) FROM t");
        seconds(user, "USE defaultdb");
        StatementResult inDefault = user.execute("SELECT max(v) FROM t");

        assertThat(inShop.rows()).hasToString("[[old]]");
        assertThat(inDefault.rows()).hasToString("[[default]]");
        assertThat(inShop.work().flows()).isPositive();
        assertThat(inDefault.work().flows()).isPositive();
    }

    @Test
    void when_aUserIsNoAdmin_then_itUsesDatabasesButCannotCreateOrDropThem() {
        seconds(
                changer,
                "CREATE USER ada",
                "SET CLUSTER SETTING server.host_based_authentication.configuration = 'host all all all trust'");
        test.runFor(2);
        PortClient.Connection ada = PortClient.create(test.sim, "outside").connect("n2");
        assertThat(say(ada, "Startup database=shop user=ada")).endsWith("ReadyForQuery I");

        assertThat(say(ada, "Query CREATE DATABASE mine"))
                .anyMatch(line -> line.contains("C=42501"));
        assertThat(say(ada, "Query DROP DATABASE shop")).anyMatch(line -> line.contains("C=42501"));
        assertThat(say(ada, "Query SHOW DATABASES")).contains("CommandComplete SHOW 3");
        seconds(changer, "GRANT INSERT ON shop.t TO ada");
        assertThat(say(ada, "Query INSERT INTO t VALUES (1, 'ada')"))
                .contains("CommandComplete INSERT 0 1");

        seconds(changer, "GRANT admin TO ada");
        assertThat(say(ada, "Query CREATE DATABASE mine"))
                .contains("CommandComplete CREATE DATABASE");
        assertThat(say(ada, "Query DROP DATABASE shop")).contains("CommandComplete DROP DATABASE");
    }

    @Test
    void when_anotherVirtualClusterUsesTheName_then_itHasItsOwnDatabase() {
        assertThat(test.error("system", "USE shop")).startsWith("3D000");

        test.rows("system", "CREATE DATABASE shop");
        test.rows("system", "DROP DATABASE shop RESTRICT");

        assertThat(user.execute("SELECT v FROM t").rows()).hasToString("[[old]]");
    }

    /** Stalls the SQL server on n3. Its sessions go on, with the catalog that it has. */
    private ActiveFault stall() {
        return test.cluster
                .node("n3")
                .host()
                .begin(new HostFault.StalledActor("/user/virtual-clusters/main"));
    }

    private void stallServer(long seconds) {
        test.sim.at(test.sim.nowNanos() + seconds * 1_000_000_000L, stall()::end);
    }

    private TestClient on(String node, String name) {
        TestClient client = test.client(name);
        client.connect(node, "main");
        return client;
    }

    private List<String> say(PortClient.Connection connection, String message) {
        int before = connection.heard.size();
        connection.send(MessageLine.bytes(message));
        test.runFor(0.5);
        byte[] all = connection.heard.toByteArray();
        return PostgresMessages.lines(Arrays.copyOfRange(all, before, all.length));
    }

    private static String code(TestClient client, String statement) {
        return client.execute(statement).error().map(SqlError::code).orElse("no error");
    }

    /** How long statements take, all of which succeed. */
    private double seconds(TestClient client, String... statements) {
        long beginNanos = test.sim.nowNanos();
        for (String statement : statements) {
            assertThat(client.execute(statement).error()).as(statement).isEmpty();
        }
        return (test.sim.nowNanos() - beginNanos) / 1e9;
    }
}
