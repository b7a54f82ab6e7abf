package io.biplane.gateway.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.gateway.secret.StandIns;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.port.PortProtocol;
import io.biplane.testbed.border.BorderInput;
import io.biplane.testbed.border.BorderOutput;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** What a client at a real socket sees, with somebody else than a simulation behind it. */
@Timeout(60)
class SocketServerTest {
    private static final int WINDOW = PortProtocol.WINDOW_BYTES;

    private final LinkedBlockingQueue<BorderInput> inputs = new LinkedBlockingQueue<>();
    private final SocketServer server =
            new SocketServer(inputs::add, Optional.empty(), new StandIns());
    private final InetAddress host = InetAddress.getLoopbackAddress();

    @AfterEach
    void close() {
        server.close();
    }

    private int listen(String node) throws IOException {
        int port;
        try (ServerSocket probe = new ServerSocket(0, 1, host)) {
            port = probe.getLocalPort();
        }
        server.listen(new InetSocketAddress(host, port), node).join();
        return port;
    }

    private <T extends BorderInput> T next(Class<T> kind) throws InterruptedException {
        return kind.cast(inputs.poll(30, TimeUnit.SECONDS));
    }

    @Test
    void when_aClientTalks_then_itsBytesComeInAndAnswersGoOut() throws Exception {
        try (Socket client = new Socket(host, listen("n2"))) {
            BorderInput.Connected connected = next(BorderInput.Connected.class);
            assertThat(connected.node()).isEqualTo("n2");
            client.getOutputStream().write(new byte[] {1, 2, 3});
            assertThat(next(BorderInput.Received.class).bytes().array()).containsExactly(1, 2, 3);
            server.take(
                    new BorderOutput.Sent(connected.connection(), Bytes.wrap(new byte[] {4, 5})));
            assertThat(client.getInputStream().readNBytes(2)).containsExactly(4, 5);
            server.take(new BorderOutput.Closed(connected.connection(), false));
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    /** However much a client writes, no more than a window comes in until the server takes some. */
    @Test
    void when_theServerTakesNothing_then_aWindowComesInAndNoMore() throws Exception {
        try (Socket client = new Socket(host, listen("n1"))) {
            long connection = next(BorderInput.Connected.class).connection();
            byte[] sent = new byte[4 * WINDOW];
            new SplittableRandom(1).nextBytes(sent);
            Thread writer = new Thread(() -> {
                try {
                    client.getOutputStream().write(sent);
                } catch (IOException gone) {
                    throw new IllegalStateException(gone);
                }
            });
            writer.start();
            byte[] got = new byte[0];
            while (got.length < sent.length) {
                int taken = 0;
                while (taken < WINDOW) {
                    byte[] more = next(BorderInput.Received.class).bytes().array();
                    taken += more.length;
                    got = Arrays.copyOf(got, got.length + more.length);
                    System.arraycopy(more, 0, got, got.length - more.length, more.length);
                }
                assertThat(taken).isEqualTo(WINDOW);
                // A full window shuts the socket up, not only the counter.
                assertThat(inputs.poll(20, TimeUnit.MILLISECONDS)).isNull();
                server.take(new BorderOutput.Taken(connection, taken));
            }
            writer.join();
            assertThat(got).isEqualTo(sent);
        }
    }

    @Test
    void when_theClientsSystemTakesAnswers_then_theServerHearsOfIt() throws Exception {
        try (Socket client = new Socket(host, listen("n1"))) {
            long connection = next(BorderInput.Connected.class).connection();
            for (int i = 0; i < 8; i++) {
                server.take(new BorderOutput.Sent(connection, Bytes.wrap(new byte[WINDOW / 8])));
            }
            client.getInputStream().readNBytes(WINDOW);
            int read = 0;
            while (read < WINDOW) {
                read += next(BorderInput.Read.class).count();
            }
            assertThat(read).isEqualTo(WINDOW);
        }
    }

    @Test
    void when_theServersProcessDies_then_theClientSeesAReset() throws Exception {
        try (Socket client = new Socket(host, listen("n1"))) {
            long connection = next(BorderInput.Connected.class).connection();
            server.take(new BorderOutput.Closed(connection, true));
            assertThatThrownBy(() -> client.getInputStream().read())
                    .isInstanceOf(SocketException.class);
        }
    }

    @Test
    void when_theClientLeaves_then_itIsToldOnce() throws Exception {
        try (Socket client = new Socket(host, listen("n1"))) {
            next(BorderInput.Connected.class);
            client.close();
            next(BorderInput.HungUp.class);
            assertThat(inputs.poll(20, TimeUnit.MILLISECONDS)).isNull();
        }
    }

    @Test
    void when_aPortIsRefusedAndTakenUpAgain_then_clientsSeeIt() throws Exception {
        int port = listen("n1");
        new Socket(host, port).close();
        // A connection that still waits in the backlog when its port closes is never heard of.
        assertThat(next(BorderInput.Connected.class).node()).isEqualTo("n1");
        next(BorderInput.HungUp.class);
        InetSocketAddress address = new InetSocketAddress(host, port);
        server.refuse(address);
        // Taken up again at once: the system must have let go of it by then.
        server.listen(address, "n2").join();
        new Socket(host, port).close();
        assertThat(next(BorderInput.Connected.class).node()).isEqualTo("n2");
        int other = listen("n3");
        server.refuse(address);
        // Tasks run in order: when this one is done, the port is closed.
        server.listen(new InetSocketAddress(host, other), "n3").join();
        assertThatThrownBy(() -> new Socket(host, port)).isInstanceOf(ConnectException.class);
    }
}
