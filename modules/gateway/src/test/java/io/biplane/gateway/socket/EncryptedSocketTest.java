package io.biplane.gateway.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.gateway.secret.StandIns;
import io.biplane.gateway.tls.ServerCertificate;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.port.PortProtocol;
import io.biplane.testbed.border.BorderInput;
import io.biplane.testbed.border.BorderOutput;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** TLS at a port: what is behind it sees plain bytes, as a client without TLS would send them. */
@Timeout(120)
class EncryptedSocketTest {
    private static final byte[] SSL_REQUEST = HexFormat.of().parseHex("0000000804d2162f");
    private static final byte[] GSS_REQUEST = HexFormat.of().parseHex("0000000804d21630");
    private static final int WINDOW = PortProtocol.WINDOW_BYTES;
    private static final int RECORD_BYTES = 1_000;

    @TempDir
    Path folder;

    private final LinkedBlockingQueue<BorderInput> inputs = new LinkedBlockingQueue<>();
    private final InetAddress host = InetAddress.getLoopbackAddress();
    private SocketServer server;
    private int port;

    @BeforeEach
    void listen() throws Exception {
        SSLContext context = ServerCertificate.prepare(folder, host).get().context();
        server = new SocketServer(inputs::add, Optional.of(context), new StandIns());
        try (ServerSocket probe = new ServerSocket(0, 1, host)) {
            port = probe.getLocalPort();
        }
        server.listen(new InetSocketAddress(host, port), "n1").join();
    }

    @AfterEach
    void close() {
        server.close();
    }

    private <T extends BorderInput> T next(Class<T> kind) throws InterruptedException {
        return kind.cast(inputs.poll(30, TimeUnit.SECONDS));
    }

    /** Asks for encryption byte by byte and gets it, checking certificate and name. */
    private SSLSocket encrypted(Socket plain, Path trusted) throws Exception {
        plain.setSoTimeout(60_000);
        for (byte part : SSL_REQUEST) {
            plain.getOutputStream().write(part);
            plain.getOutputStream().flush();
        }
        assertThat(plain.getInputStream().read()).isEqualTo('S');
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream certificate = Files.newInputStream(trusted)) {
            store.setCertificateEntry(
                    "demo",
                    CertificateFactory.getInstance("X.509").generateCertificate(certificate));
        }
        TrustManagerFactory trust =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        SSLSocket socket = (SSLSocket)
                context.getSocketFactory().createSocket(plain, host.getHostAddress(), port, true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    private byte[] received(int count) throws InterruptedException {
        byte[] got = new byte[0];
        while (got.length < count) {
            byte[] more = next(BorderInput.Received.class).bytes().array();
            got = Arrays.copyOf(got, got.length + more.length);
            System.arraycopy(more, 0, got, got.length - more.length, more.length);
        }
        return got;
    }

    /**
     * In both directions as much as four windows, whose ends are not those of TLS's records. Many
     * records come at once, so that some wait where the socket does not tell of them.
     */
    @Test
    void when_aClientEncrypts_then_whatIsBehindThePortSeesPlainBytes() throws Exception {
        byte[] sent = new byte[4 * WINDOW];
        new SplittableRandom(1).nextBytes(sent);
        try (Socket plain = new Socket(host, port);
                SSLSocket client = encrypted(plain, ServerCertificate.fileIn(folder))) {
            long connection = next(BorderInput.Connected.class).connection();
            Thread writer = new Thread(() -> {
                try {
                    for (int at = 0; at < sent.length; at += RECORD_BYTES) {
                        int count = Math.min(RECORD_BYTES, sent.length - at);
                        client.getOutputStream().write(sent, at, count);
                    }
                } catch (IOException gone) {
                    throw new IllegalStateException(gone);
                }
            });
            writer.start();
            for (int i = 0; i < 4; i++) {
                byte[] part = received(WINDOW);
                assertThat(part).isEqualTo(Arrays.copyOfRange(sent, i * WINDOW, (i + 1) * WINDOW));
                assertThat(inputs.poll(20, TimeUnit.MILLISECONDS)).isNull();
                server.take(new BorderOutput.Taken(connection, WINDOW));
            }
            writer.join();
            server.take(new BorderOutput.Sent(connection, Bytes.wrap(sent)));
            server.take(new BorderOutput.Closed(connection, false));
            assertThat(client.getInputStream().readAllBytes()).isEqualTo(sent);
        }
    }

    @Test
    void when_aClientDoesNotAsk_then_itsFirstBytesAreNotLost() throws Exception {
        for (String first : new String[] {"47", "0000000804d2162e", "0000000904d2162f00"}) {
            byte[] sent = HexFormat.of().parseHex(first);
            try (Socket client = new Socket(host, port)) {
                next(BorderInput.Connected.class);
                client.getOutputStream().write(sent);
                assertThat(received(sent.length)).as(first).isEqualTo(sent);
            }
            next(BorderInput.HungUp.class);
        }
    }

    /** As libpq does where it has a ticket of Kerberos; the node refuses that. */
    @Test
    void when_aClientWasRefusedGssapi_then_itMayStillHaveTls() throws Exception {
        try (Socket plain = new Socket(host, port)) {
            long connection = next(BorderInput.Connected.class).connection();
            plain.getOutputStream().write(GSS_REQUEST);
            assertThat(received(8)).isEqualTo(GSS_REQUEST);
            server.take(new BorderOutput.Sent(connection, Bytes.wrap(new byte[] {'N'})));
            assertThat(plain.getInputStream().read()).isEqualTo('N');
            try (SSLSocket client = encrypted(plain, ServerCertificate.fileIn(folder))) {
                client.getOutputStream().write(7);
                assertThat(received(1)).containsExactly(7);
            }
        }
    }

    /** Somebody between client and server could put a login there. Source: CVE-2021-23214. */
    @Test
    void when_plainBytesFollowTheRequest_then_nobodyTakesThemForEncrypted() throws Exception {
        try (Socket client = new Socket(host, port)) {
            next(BorderInput.Connected.class);
            byte[] both = Arrays.copyOf(SSL_REQUEST, 100);
            client.getOutputStream().write(both);
            next(BorderInput.HungUp.class);
            assertThat(inputs).isEmpty();
        }
    }

    @Test
    void when_theClientTrustsAnotherCertificate_then_itGoesAndTheServerStays() throws Exception {
        Path other = folder.resolve("other");
        ServerCertificate.prepare(other, host).get();
        try (Socket plain = new Socket(host, port)) {
            assertThatThrownBy(() -> encrypted(plain, ServerCertificate.fileIn(other)))
                    .isInstanceOf(SSLException.class);
        }
        next(BorderInput.Connected.class);
        next(BorderInput.HungUp.class);
        new Socket(host, port).close();
        next(BorderInput.Connected.class);
    }
}
