package io.biplane.gateway.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.gateway.console.ConsoleOutput;
import io.biplane.gateway.recording.RecordedSession;
import io.biplane.gateway.recording.SessionPlan;
import io.biplane.testkit.ChildJvm;
import io.biplane.testkit.WireClient;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * People at eight sockets and at the console do whatever comes to their mind, at moments that no
 * seed decides. What they were told is what a replay in another process tells again.
 */
class RandomSessionsTest {
    private static final int CLIENTS = 8;

    private static final List<String> LINES = List.of(
            "\\time pause",
            "\\time resume",
            "\\time step 50",
            "\\time x5",
            "\\time x0.5",
            "\\time max",
            "\\time run 3s",
            "\\time",
            "\\fault kill n2",
            "\\fault restart n2",
            "\\fault isolate: n3, for: 2s",
            "\\fault pause: n1, for: 1s",
            "\\fault heal",
            "\\fault nonsense",
            "\\demo ls",
            "\\demo ranges",
            "\\vc ls",
            "SELECT 1",
            "CREATE TABLE IF NOT EXISTS t (k INT8 PRIMARY KEY, v INT8)",
            "UPSERT INTO t VALUES (1, 2)");

    private static final List<String> STATEMENTS = List.of(
            "SELECT 1",
            "CREATE TABLE IF NOT EXISTS t (k INT8 PRIMARY KEY, v INT8)",
            "INSERT INTO t VALUES (%d, 1)",
            "UPSERT INTO t VALUES (%d, 2)",
            "SELECT * FROM t",
            "BEGIN",
            "COMMIT",
            "ROLLBACK",
            "SELECT nonsense");

    @TempDir
    Path folder;

    /** Statements that clients had an answer to, and clients whose connection broke. */
    private final AtomicInteger answered = new AtomicInteger();

    private final AtomicInteger cutOff = new AtomicInteger();

    /** Whatever goes wrong with a session is a failure of the test. */
    private static final class Strict implements LiveSession.Listener {
        private final List<String> troubles = new ArrayList<>();

        private final LinkedBlockingQueue<ConsoleOutput> answers = new LinkedBlockingQueue<>();

        @Override
        public void console(ConsoleOutput output) {
            answers.add(output);
        }

        @Override
        public synchronized void trouble(String text) {
            troubles.add(text);
        }

        @Override
        public void failed(Throwable failure) {
            trouble(failure.toString());
        }

        synchronized List<String> troubles() {
            return List.copyOf(troubles);
        }
    }

    @Test
    @Tag("slow")
    void when_threeRandomSessionsAreReplayedInAnotherProcess_then_eachIsWhatItWas()
            throws Exception {
        replaysEqual(3);
    }

    @Test
    @Tag("nightly")
    void when_twoHundredAre_then_eachIsWhatItWas() throws Exception {
        replaysEqual(200);
    }

    private void replaysEqual(int count) throws Exception {
        List<String> files = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        int inputs = 0;
        for (int seed = 1; seed <= count; seed++) {
            Path file = folder.resolve("session-" + seed);
            live(seed, file);
            RecordedSession session = RecordedSession.read(file);
            inputs += session.inputs().size();
            files.add(file.toString());
            expected.add(
                    "replayed " + session.end().steps() + " " + session.end().digest());
        }
        // The sessions are of the kind that is hard to repeat.
        assertThat(inputs).isGreaterThan(20 * count);
        assertThat(answered.get()).isGreaterThan(5 * count);
        assertThat(cutOff.get()).isPositive();
        Process child = ChildJvm.of(
                        ReplayMain.class, List.of("-Xss4m", "-XX:TieredStopAtLevel=1"), files)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String printed = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(child.waitFor()).as(printed).isZero();
        assertThat(printed.lines().filter(line -> line.startsWith("replayed")))
                .containsExactlyElementsOf(expected);
    }

    private void live(int seed, Path file) throws Exception {
        SessionPlan plan = Sessions.plan(seed);
        SplittableRandom random = new SplittableRandom(seed);
        InetAddress host = InetAddress.getLoopbackAddress();
        // Below those that systems give to clients, which could take the port of a killed node.
        Ports ports = Ports.free(host, 20_000 + random.nextInt(10_000), 3);
        Strict listener = new Strict();
        try (LiveSession session = new LiveSession(plan, Endpoints.plain(ports), file, listener)) {
            List<Thread> people = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                SplittableRandom own = random.split();
                int port = ports.balanced() + own.nextInt(4);
                Thread person = new Thread(() -> talk(own, host, port));
                person.start();
                people.add(person);
            }
            for (int i = 0; i < 15; i++) {
                session.type(LINES.get(random.nextInt(LINES.size())));
                // Some wait for an answer, some are in a hurry.
                listener.answers.poll(random.nextInt(40), TimeUnit.MILLISECONDS);
            }
            List.of("\\fault heal", "\\fault restart n2", "\\time resume", "\\time max")
                    .forEach(session::type);
            // Who still waits by then for a node that is gone is cut off with the session.
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);
            for (Thread person : people) {
                long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
                person.join(Math.max(1, left));
            }
        }
        assertThat(listener.troubles()).isEmpty();
    }

    private void talk(SplittableRandom random, InetAddress host, int port) {
        try (WireClient client = new WireClient(host, port)) {
            client.start("demoapp");
            for (int i = 0; i < 10; i++) {
                String sql = STATEMENTS
                        .get(random.nextInt(STATEMENTS.size()))
                        .formatted(random.nextInt(20));
                if (random.nextInt(5) == 0) {
                    client.send(sql);
                } else {
                    client.query(sql);
                    answered.incrementAndGet();
                }
            }
        } catch (IOException cut) {
            // Its node was killed, or its session is over: that is part of the game.
            cutOff.incrementAndGet();
        }
    }
}
