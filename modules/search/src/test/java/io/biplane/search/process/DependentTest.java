package io.biplane.search.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;

/** A child shows that it lives by holding a connection. */
class DependentTest {
    private static final int PATIENCE_MILLIS = 60_000;

    /** Starts the child, and waits for it. */
    public static final class Parent {
        public static void main(String[] port) throws Exception {
            Dependent.process(Child.class.getName(), List.of(port[0])).start().waitFor();
        }
    }

    /** Gives back each byte, until the other end is closed. */
    public static final class Child {
        public static void main(String[] port) throws IOException {
            try (Socket test =
                    new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port[0]))) {
                test.getInputStream().transferTo(test.getOutputStream());
            }
        }
    }

    @Test
    void when_aProcessIsKilled_then_itsChildEnds() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(PATIENCE_MILLIS);
            Process parent = FreshJvm.likeThis()
                    .process(Parent.class.getName(), List.of(String.valueOf(server.getLocalPort())))
                    .start();
            try (Socket child = server.accept()) {
                child.setSoTimeout(PATIENCE_MILLIS);
                child.getOutputStream().write(7);
                assertThat(child.getInputStream().read()).isEqualTo(7);

                parent.destroyForcibly();

                assertThat(child.getInputStream().read()).isEqualTo(-1);
            } finally {
                parent.destroyForcibly();
            }
        }
    }

    @Test
    @Timeout(60)
    void when_aChildTakesTooLong_then_itIsGivenUp() throws Exception {
        Process child = new ProcessBuilder("sh", "-c", "read line; exit 7").start();
        try {
            assertThat(Dependent.exitCode(child, waited -> waited > 0)).isEmpty();

            child.getOutputStream().close();
            assertThat(Dependent.exitCode(child, waited -> false)).hasValue(7);
        } finally {
            child.destroyForcibly();
        }
    }
}
