package io.biplane.integration.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.integration.fixture.MessageLine;
import io.biplane.integration.fixture.PortClient;
import io.biplane.integration.fixture.PostgresMessages;
import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kernel.fault.ActiveFault;
import io.biplane.kernel.fault.HostFault;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;
import java.util.List;

/** An administrator on n1 drops a user that has a session on n3. */
class DroppedUsersTest {
    private static final String ENDED = "ErrorResponse S=FATAL C=28000 M=role/user ann was dropped";

    private final TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4));
    private final PortClient outside = PortClient.create(test.sim, "outside");
    private final TestClient admin = test.client("admin");

    @BeforeEach
    void createUser() {
        test.cluster
                .ranges()
                .forEach(range -> test.cluster.transferLease(range.id(), new NodeId(1)));
        admin.connect("n1", "main");
        run("SET CLUSTER SETTING server.host_based_authentication.configuration"
                + " = 'host all all all trust'");
        run("CREATE TABLE t (k INT8 PRIMARY KEY)");
        run("GRANT ALL ON t TO public");
        test.runFor(2);
        run("CREATE USER ann");
    }

    @AfterEach
    void close() {
        test.close();
    }

    private String run(String sql) {
        var result = admin.execute(sql);
        assertThat(result.error()).as(sql).isEmpty();
        return result.rows().toString();
    }

    private PortClient.Connection logIn(String user) {
        PortClient.Connection connection = outside.connect("n3");
        assertThat(say(connection, "Startup database=defaultdb user=" + user))
                .endsWith("ReadyForQuery I");
        return connection;
    }

    private List<String> say(PortClient.Connection connection, String... messages) {
        int before = connection.heard.size();
        Arrays.stream(messages).map(MessageLine::bytes).forEach(connection::send);
        test.runFor(0.1);
        byte[] all = connection.heard.toByteArray();
        return PostgresMessages.lines(Arrays.copyOfRange(all, before, all.length));
    }

    private ActiveFault stallServer() {
        return test.cluster
                .node("n3")
                .host()
                .begin(new HostFault.StalledActor("/user/virtual-clusters/main"));
    }

    @Test
    void when_aUserIsDropped_then_itsSessionEndsAtTheNextStatementAndOthersGoOn() {
        run("CREATE USER bob");
        PortClient.Connection ann = logIn("ann");
        PortClient.Connection bob = logIn("bob");
        assertThat(say(ann, "Query SELECT 1")).contains("DataRow '1'");

        run("DROP USER ann");

        assertThat(say(ann, "Query INSERT INTO t VALUES (1)")).containsExactly(ENDED);
        assertThat(ann.isEnded).isTrue();
        assertThat(say(bob, "Query SELECT count(*) FROM t")).contains("DataRow '0'");
    }

    @Test
    void when_aUserIsDroppedAmidATransaction_then_itCannotCommit() {
        PortClient.Connection explicit = logIn("ann");
        PortClient.Connection pipelined = logIn("ann");
        say(explicit, "Query BEGIN", "Query INSERT INTO t VALUES (1)");
        say(
                pipelined,
                "Parse - - INSERT INTO t VALUES (2)",
                "Bind - -",
                "Execute - 0",
                "Bind - -",
                "Flush");

        run("DROP USER ann");

        assertThat(say(explicit, "Query COMMIT")).containsExactly(ENDED);
        assertThat(say(pipelined, "Sync")).containsExactly(ENDED);
        assertThat(run("SELECT * FROM t")).isEqualTo("[]");
    }

    @Test
    void when_theNameIsUsedAgain_then_onlySessionsOfTheNewUserWork() {
        PortClient.Connection old = logIn("ann");

        run("DROP USER ann");
        run("CREATE USER ann");

        assertThat(say(logIn("ann"), "Query SELECT 1")).contains("DataRow '1'");
        test.runFor(2);
        assertThat(say(old, "Query SELECT 1")).containsExactly(ENDED);
    }

    /** DROP USER waits for the server, or for the end of its lease. Its sessions keep running. */
    @ParameterizedTest
    @ValueSource(longs = {3, 90})
    void when_theServerOfTheSessionIsStalled_then_noStatementRunsAfterTheDrop(long seconds) {
        PortClient.Connection ann = logIn("ann");
        test.runFor(2);
        ActiveFault stall = stallServer();
        test.sim.at(test.sim.nowNanos() + seconds * 1_000_000_000L, stall::end);

        run("DROP USER ann");

        assertThat(say(ann, "Query SELECT 1")).containsExactly(ENDED);
    }

    /** The server never sees the name without a user. */
    @Test
    void when_theNameIsUsedAgainWhileTheServerIsStalled_then_theOldSessionEnds() {
        PortClient.Connection old = logIn("ann");
        test.runFor(2);
        ActiveFault stall = stallServer();

        run("DROP USER ann");
        run("CREATE USER ann");
        assertThat(say(old, "Query SELECT 1")).containsExactly(ENDED);
        stall.end();
    }

    @Test
    void when_aServerHasNoLease_then_usersThatExistGoOn() {
        PortClient.Connection ann = logIn("ann");
        stallServer();
        test.runFor(45);

        assertThat(say(ann, "Query SELECT 1")).contains("DataRow '1'");
    }
}
