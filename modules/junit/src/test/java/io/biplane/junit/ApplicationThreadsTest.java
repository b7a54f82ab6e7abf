package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import shop.SocketProbes;
import shop.WithLibraries;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The threads of libraries, foreign threads, and the parity of simulated sockets with real ones.
 */
class ApplicationThreadsTest {
    @TempDir
    Path folder;

    private String failure(String test) {
        return String.join(
                "\n",
                Launched.run(
                                Launched.method(WithLibraries.class, test),
                                folder,
                                "biplane.seed",
                                "1")
                        .messages());
    }

    @Test
    void awaitility_an_idle_pool_and_an_exception_on_its_thread_pass() {
        Launched launched =
                Launched.run(Launched.method(WithLibraries.class, "is_healthy"), folder);
        assertThat(launched.messages()).isEmpty();
        assertThat(launched.entries())
                .anySatisfy(entry -> assertThat(entry)
                        .startsWith("biplane.uncaught=seed 1: uncaught on a library's thread")
                        .contains("IllegalStateException: a task has failed"));
    }

    @Test
    void a_thread_of_a_library_can_still_fail_the_seed() {
        assertThat(failure("asks_for_no_exceptions")).contains("threw", "a task has failed");
        assertThat(failure("has_an_error")).contains("threw", "an assertion");
        assertThat(failure("leaves_a_task")).contains("the test leaves threads running");
    }

    @Test
    void a_foreign_thread_fails_the_test_and_names_who_started_it() {
        assertThat(failure("connects_on_a_foreign_thread"))
                .contains(
                        "thread 'stranger' is not an application thread",
                        "at io.biplane.junit.UnrewrittenLibrary.inBackground(",
                        "at shop.WithLibraries.connects_on_a_foreign_thread(");
    }

    @Test
    void simulated_sockets_give_the_answers_of_real_ones() throws Exception {
        assertThat(Launched.run(SocketProbes.class, folder).messages()).isEmpty();
        List<Socket> backlog = new ArrayList<>();
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            String url = "jdbc:postgresql://127.0.0.1:" + silent.getLocalPort()
                    + "/db?user=root&sslmode=disable&gssEncMode=disable";
            String interrupted = SocketProbes.interrupted(url);
            fill(silent, backlog);
            String unanswered = SocketProbes.unanswered(url);
            assertThat(SocketProbes.SIMULATED)
                    .containsExactly("connected", interrupted, unanswered, unanswered);
        } finally {
            for (Socket socket : backlog) {
                socket.close();
            }
        }
    }

    /** A server whose backlog is full drops each SYN. */
    private static void fill(ServerSocket server, List<Socket> backlog) throws IOException {
        try {
            while (backlog.size() < 100) {
                backlog.add(new Socket());
                backlog.getLast().connect(server.getLocalSocketAddress(), 200);
            }
        } catch (SocketTimeoutException full) {
            // As intended.
        }
    }
}
