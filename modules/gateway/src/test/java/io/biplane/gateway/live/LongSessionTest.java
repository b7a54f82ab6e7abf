package io.biplane.gateway.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.UnixOperatingSystemMXBean;

import io.biplane.testkit.WireClient;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A cluster that nobody restarts, and eight clients with a statement a virtual minute, seven of
 * them on a new connection each time: it takes as many threads and files in the end as when it had
 * become warm, and hardly more memory.
 *
 * <p>Raft logs grow until they are cut, after some forty minutes or, with a limit of an eighth,
 * five, so what counts is the least that is used within the second half. Sockets that are not
 * closed and an object that is kept for each delivered message were seen to fail here.
 */
@Isolated("others' threads and sockets would be counted")
class LongSessionTest {
    private static final int CLIENTS = 8;
    private static final long MEBIBYTE = 1 << 20;

    @TempDir
    Path folder;

    private final Sessions.Typist typist = new Sessions.Typist();

    /** What this process takes, garbage left out. */
    private record Taken(int threads, long files, long heapMebibytes) {
        static Taken now() {
            System.gc();
            UnixOperatingSystemMXBean system =
                    (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
            return new Taken(
                    ManagementFactory.getThreadMXBean().getThreadCount(),
                    system.getOpenFileDescriptorCount(),
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / MEBIBYTE);
        }
    }

    @Test
    @Tag("slow")
    void when_twelveMinutesGoBy_then_nothingGrowsAfterTheirFirstQuarter() throws Exception {
        staysAsItIs("timings: { raft_log_truncation_threshold: 2MiB }\n", 3, 12, 3);
    }

    @Test
    @Tag("nightly")
    void when_aDayGoesBy_then_nothingGrowsAfterItsFirstHour() throws Exception {
        // For four hours the old versions of rows that the cluster itself writes are kept.
        staysAsItIs("", 60, 24 * 60, 12);
    }

    private void staysAsItIs(String timings, int warmMinutes, int minutes, int mebibytes)
            throws Exception {
        InetAddress host = InetAddress.getLoopbackAddress();
        Ports ports = Ports.free(host, 12_000, 3);
        try (LiveSession session = new LiveSession(
                Sessions.plan(1, timings), Endpoints.plain(ports), folder.resolve("s"), typist)) {
            typist.type(session, "\\time max");
            List<WireClient> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                clients.add(connect(host, ports.balanced() + i % 4));
            }
            clients.get(0).query("CREATE TABLE t (k INT8 PRIMARY KEY, v INT8)");
            go(session, ports, clients, 0, warmMinutes);
            Taken warm = Taken.now();
            go(session, ports, clients, warmMinutes, minutes / 2);
            long leastHeap = Long.MAX_VALUE;
            int step = Math.min(5, minutes / 10);
            for (int minute = minutes / 2; minute < minutes; minute += step) {
                go(session, ports, clients, minute, minute + step);
                leastHeap = Math.min(leastHeap, Taken.now().heapMebibytes());
            }
            Taken late = Taken.now();
            for (WireClient client : clients) {
                client.close();
            }
            assertThat(late.threads()).isLessThanOrEqualTo(warm.threads());
            assertThat(late.files()).isLessThanOrEqualTo(warm.files());
            assertThat(leastHeap).isLessThanOrEqualTo(warm.heapMebibytes() + mebibytes);
        }
    }

    private static WireClient connect(InetAddress host, int port) throws IOException {
        WireClient client = new WireClient(host, port);
        client.start("demoapp");
        return client;
    }

    private void go(LiveSession session, Ports ports, List<WireClient> clients, int from, int to)
            throws Exception {
        for (int minute = from; minute < to; minute++) {
            for (int i = 0; i < CLIENTS; i++) {
                if (i > 0) {
                    clients.get(i).close();
                    clients.set(i, connect(ports.host(), ports.balanced()));
                }
                String sql = i % 2 == 0
                        ? "UPSERT INTO t VALUES (" + i + ", " + minute + ")"
                        : "SELECT v FROM t WHERE k = " + (i - 1);
                assertThat(clients.get(i).query(sql))
                        .last()
                        .asString()
                        .isIn("INSERT 0 1", "SELECT 1");
            }
            typist.type(session, "\\time run 60s");
        }
    }
}
