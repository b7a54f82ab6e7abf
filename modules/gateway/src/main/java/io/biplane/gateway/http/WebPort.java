package io.biplane.gateway.http;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;

import io.biplane.sqlserver.pgwire.Conversation;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.LockSupport;

/**
 * One node's HTTP port. The platform's server has no word for a client that speaks PostgreSQL, and
 * such a client waits for one. So a connection's first byte is looked at here: who begins with a
 * start-up packet is told the right port, everybody else goes on to the server, which listens
 * behind this port on loopback.
 */
final class WebPort implements AutoCloseable {
    /** Who has said nothing by then holds no thread any longer. */
    private static final int SILENCE_MILLIS = 5_000;

    /** Until a client is taken again, after one could not be. */
    private static final long PAUSE_NANOS = 10_000_000;

    /** A start-up packet begins with its length, which is below 16 MiB. */
    private static final int STARTUP = 0;

    /** Type of a TLS record, of which the platform's server waits for the end of the line. */
    private static final int TLS_HANDSHAKE = 0x16;

    /** Browsers take it for what it is: no TLS. Source: what nginx and others answer. */
    private static final String NO_TLS = "HTTP/1.1 400 Bad Request\r\n"
            + "Content-Type: text/plain\r\nConnection: close\r\n\r\n"
            + "This port speaks HTTP without TLS.\n";

    private static final int BUFFER_BYTES = 16 * 1024;

    private final ServerSocket port;
    private final HttpServer server;
    private final ExecutorService threads;
    private final WrongPort postgres;
    /** The system keeps a closed port for as long as a thread waits at it. */
    private final CompletableFuture<Void> accepting;

    private WebPort(
            ServerSocket port, HttpServer server, ExecutorService threads, WrongPort postgres) {
        this.port = port;
        this.server = server;
        this.threads = threads;
        this.postgres = postgres;
        this.accepting = CompletableFuture.runAsync(this::accept, threads);
    }

    /**
     * Answers from now on.
     *
     * @param threads for connections and requests; each takes some
     * @param postgres what clients are told that speak PostgreSQL
     * @throws IOException when the address is taken
     */
    static WebPort open(
            InetSocketAddress address,
            HttpHandler routes,
            ExecutorService threads,
            WrongPort postgres)
            throws IOException {
        ServerSocket port = new ServerSocket();
        try {
            port.bind(address);
            InetSocketAddress behind = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            HttpServer server = HttpServer.create(behind, 0);
            server.setExecutor(threads);
            server.createContext("/", routes);
            server.start();
            return new WebPort(port, server, threads, postgres);
        } catch (IOException taken) {
            port.close();
            throw taken;
        }
    }

    private void accept() {
        while (!port.isClosed()) {
            next().ifPresent(client -> threads.execute(() -> serve(client)));
        }
    }

    /** Empty when the port was closed, or there are too many open files for one more. */
    private Optional<Socket> next() {
        try {
            return Optional.of(port.accept());
        } catch (IOException nobody) {
            LockSupport.parkNanos(port.isClosed() ? 0 : PAUSE_NANOS);
            return Optional.empty();
        }
    }

    private void serve(Socket client) {
        try (client) {
            client.setSoTimeout(SILENCE_MILLIS);
            InputStream said = new BufferedInputStream(client.getInputStream(), BUFFER_BYTES);
            said.mark(1);
            int first = said.read();
            said.reset();
            if (first == STARTUP) {
                refuse(client, said);
            } else if (first == TLS_HANDSHAKE) {
                client.getOutputStream().write(NO_TLS.getBytes(StandardCharsets.US_ASCII));
            } else if (first > STARTUP) {
                client.setSoTimeout(0);
                pass(client, said);
            }
        } catch (IOException gone) {
            // Nobody is left to be told.
            return;
        }
    }

    private void refuse(Socket client, InputStream said) throws IOException {
        Conversation conversation = new Conversation(postgres);
        byte[] buffer = new byte[BUFFER_BYTES];
        int count = said.read(buffer);
        while (count > 0 && !conversation.isOver()) {
            conversation.receive(Arrays.copyOf(buffer, count));
            conversation.advance();
            client.getOutputStream().write(conversation.takeOutput(BUFFER_BYTES));
            count = conversation.isOver() ? 0 : said.read(buffer);
        }
    }

    /** Until the server has said all; a client that has said all may still listen. */
    private void pass(Socket client, InputStream said) throws IOException {
        try (Socket behind =
                new Socket(server.getAddress().getAddress(), server.getAddress().getPort())) {
            CompletableFuture<Void> answers = CompletableFuture.runAsync(
                    () -> {
                        try (client) {
                            behind.getInputStream().transferTo(client.getOutputStream());
                        } catch (IOException gone) {
                            // Whoever it was, the connection is over.
                            return;
                        }
                    },
                    threads);
            said.transferTo(behind.getOutputStream());
            behind.shutdownOutput();
            answers.join();
        }
    }

    /** Connections end, the port is free. */
    @Override
    public void close() {
        try {
            port.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        server.stop(0);
        accepting.join();
    }
}
