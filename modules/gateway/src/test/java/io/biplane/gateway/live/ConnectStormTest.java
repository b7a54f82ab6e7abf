package io.biplane.gateway.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.gateway.recording.SessionPlan;
import io.biplane.testkit.WireClient;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Five hundred clients at once, and what is left when they have gone. */
@Timeout(300)
class ConnectStormTest {
    private static final int CLIENTS = 500;
    private static final int IDLE_IN_TRANSACTION = 50;
    /** A node's line of {@code \demo ls}: name, place, state, version, sessions. */
    private static final Pattern SESSIONS =
            Pattern.compile("(?m)^n\\d\\s+\\S+\\s+live\\s+\\S+\\s+(\\d+)");

    @TempDir
    Path folder;

    private final Sessions.Typist typist = new Sessions.Typist();

    private int sessions(LiveSession session) throws InterruptedException {
        String table = typist.type(session, "\\demo ls");
        Matcher node = SESSIONS.matcher(table);
        int count = 0;
        int nodes = 0;
        while (node.find()) {
            count += Integer.parseInt(node.group(1));
            nodes++;
        }
        assertThat(nodes).as(table).isEqualTo(3);
        return count;
    }

    @Test
    @Tag("slow")
    void when_fiveHundredConnect_then_eachIsServedAndNothingOfThemStays() throws Exception {
        InetAddress host = InetAddress.getLoopbackAddress();
        Ports ports = Ports.free(host, 11_000, 3);
        try (LiveSession session = new LiveSession(
                Sessions.plan(1), Endpoints.plain(ports), folder.resolve("s"), typist)) {
            typist.type(session, "\\time max");
            List<WireClient> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                WireClient client = new WireClient(host, ports.balanced() + i % 4);
                client.start("demoapp");
                clients.add(client);
            }
            for (int i = 0; i < IDLE_IN_TRANSACTION; i++) {
                assertThat(clients.get(i).query("BEGIN")).containsExactly("BEGIN");
            }
            for (int i = 0; i < CLIENTS; i++) {
                assertThat(clients.get(i).query("SELECT " + i)).containsExactly("" + i, "SELECT 1");
            }
            assertThat(sessions(session)).isEqualTo(CLIENTS);
            for (WireClient client : clients) {
                client.close();
            }
            typist.type(session, "\\time run 5s");
            assertThat(sessions(session)).isZero();
        }
    }

    /**
     * The load balancer takes machines without a process for healthy until it has checked them.
     * With three tries, as HAProxy has them, some of these clients were cut off.
     */
    @Test
    void when_manyComeBeforeNodesAreChecked_then_eachFindsOneThatRuns() throws Exception {
        String scenario = Sessions.SCENARIO.replace("nodes: 3", "nodes: 3\n    spare_nodes: 2");
        SessionPlan plan = new SessionPlan("test", "", scenario, 1, "demoapp", List.of());
        InetAddress host = InetAddress.getLoopbackAddress();
        Ports ports = Ports.free(host, 11_000, 5);
        try (LiveSession session =
                new LiveSession(plan, Endpoints.plain(ports), folder.resolve("s"), typist)) {
            typist.type(session, "\\time pause");
            List<WireClient> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                clients.add(new WireClient(host, ports.balanced()));
                clients.get(i).greet("demoapp");
            }
            typist.type(session, "\\time max");
            typist.type(session, "\\time resume");
            for (WireClient client : clients) {
                client.untilReady();
                client.close();
            }
        }
    }

    /** Else nobody could start it again over that port. */
    @Test
    void when_theFirstVirtualClusterIsStopped_then_theBalancerStillLeadsToTheSystem()
            throws Exception {
        InetAddress host = InetAddress.getLoopbackAddress();
        Ports ports = Ports.free(host, 11_000, 3);
        try (LiveSession session = new LiveSession(
                Sessions.plan(1), Endpoints.plain(ports), folder.resolve("s"), typist)) {
            typist.type(session, "\\time max");
            try (WireClient first = new WireClient(host, ports.balanced())) {
                first.start("demoapp");
            }
            typist.type(session, "\\vc stop demoapp");
            typist.type(session, "\\time run 15s");

            try (WireClient client = new WireClient(host, ports.balanced())) {
                client.start("system");
                assertThat(client.query("SELECT 1")).containsExactly("1", "SELECT 1");
            }
        }
    }
}
