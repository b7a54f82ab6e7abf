package io.biplane.gateway.socket;

import io.biplane.gateway.secret.Entropy;
import io.biplane.gateway.secret.PasswordFilter;
import io.biplane.gateway.secret.StandIns;
import io.biplane.gateway.tls.ClientChannel;
import io.biplane.gateway.tls.PlainChannel;
import io.biplane.gateway.tls.StartupChannel;
import io.biplane.testbed.border.BorderInput;
import io.biplane.testbed.border.BorderOutput;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

import javax.net.ssl.SSLContext;

/**
 * Real sockets, all on one thread of their own. Its methods may be called on any thread and, unless
 * they say otherwise, return at once; what clients do is handed on as {@link BorderInput}.
 */
public final class SocketServer implements AutoCloseable {
    /** Bytes read from a socket at once. */
    private static final int READ_BYTES = 64 * 1024;

    /** Connections that wait to be taken. Our choice: more than clients connect within a tick. */
    private static final int BACKLOG = 1_024;

    private final Entropy entropy = new Entropy();
    private final StandIns standIns;
    private final Selector selector;
    private Consumer<BorderInput> inputs;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(READ_BYTES);
    private final Optional<SSLContext> encryption;
    /** Where clients connect to, by address. */
    private final Map<String, Port> ports = new TreeMap<>();

    private final Map<Long, ClientSocket> connections = new TreeMap<>();
    private final Thread thread;
    private long lastConnection;
    private volatile boolean isClosed;

    /** Where clients connect to. */
    private record Port(SocketAddress address, SelectionKey key) {
        void close() throws IOException {
            key.channel().close();
            if (address instanceof UnixDomainSocketAddress local) {
                Files.deleteIfExists(local.getPath());
            }
        }
    }

    /**
     * Without a port.
     *
     * @param inputs is told what clients do, on the sockets' thread
     * @param encryption what clients that ask for TLS get; with none the request is passed on
     */
    public SocketServer(
            Consumer<BorderInput> inputs, Optional<SSLContext> encryption, StandIns standIns) {
        this.standIns = standIns;
        this.inputs = inputs;
        this.encryption = encryption;
        try {
            this.selector = Selector.open();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        this.thread = new Thread(this::run, "biplane-sockets");
        thread.setDaemon(true);
        thread.start();
    }

    private void submit(Runnable task) {
        tasks.add(task);
        selector.wakeup();
    }

    /**
     * Answers at an address; nothing changes when it does already.
     *
     * @param address a TCP port or the file of a unix socket
     * @param node whose address it is, as in {@link BorderInput.Connected}
     * @return the bound address once clients may connect, which for port 0 has a free port; or the
     *     reason why the address cannot be had
     */
    public CompletableFuture<SocketAddress> listen(SocketAddress address, String node) {
        CompletableFuture<SocketAddress> done = new CompletableFuture<>();
        submit(() -> {
            try {
                SocketAddress bound = address;
                if (!ports.containsKey(address.toString())) {
                    ServerSocketChannel server = bind(address);
                    server.configureBlocking(false);
                    SelectionKey key = server.register(selector, SelectionKey.OP_ACCEPT, node);
                    if (address instanceof InetSocketAddress wanted && wanted.getPort() == 0) {
                        bound = server.getLocalAddress();
                    }
                    ports.put(bound.toString(), new Port(bound, key));
                }
                done.complete(bound);
            } catch (IOException taken) {
                done.completeExceptionally(taken);
            }
        });
        return done;
    }

    private static ServerSocketChannel bind(SocketAddress address) throws IOException {
        return address instanceof UnixDomainSocketAddress local
                ? OwnersSocket.bind(local.getPath(), BACKLOG)
                : ServerSocketChannel.open().bind(address, BACKLOG);
    }

    /** Refuses connections at an address from now on. */
    public void refuse(SocketAddress address) {
        submit(() -> {
            Port port = ports.remove(address.toString());
            if (port != null) {
                close(port);
            }
        });
    }

    /** A closed port stays the system's until the selector has been asked once more. */
    private void close(Port port) {
        try {
            port.close();
            selector.selectNow(this::ready);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Carries out what the simulation says to a socket; nothing when that is gone. */
    public void take(BorderOutput output) {
        submit(() -> {
            ClientSocket connection = connections.get(output.connection());
            if (connection != null) {
                connection.take(output);
                if (connection.hasMore()) {
                    connection.read(buffer);
                }
                settle(connection);
            }
        });
    }

    /**
     * Resets all connections without reporting it as input, and waits for that. The ports stay.
     *
     * @param next takes what clients do from then on
     * @return how many connections there were
     */
    public int resetAll(Consumer<BorderInput> next) {
        CompletableFuture<Integer> count = new CompletableFuture<>();
        submit(() -> {
            connections.forEach(
                    (number, connection) -> connection.take(new BorderOutput.Closed(number, true)));
            int closed = connections.size();
            connections.clear();
            inputs = next;
            count.complete(closed);
        });
        return count.join();
    }

    private void run() {
        try {
            while (!isClosed) {
                selector.select(this::ready);
                Runnable task = tasks.poll();
                while (task != null) {
                    task.run();
                    task = tasks.poll();
                }
            }
            for (Port port : ports.values()) {
                port.close();
            }
            selector.keys().forEach(SocketServer::close);
            selector.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void close(SelectionKey key) {
        try {
            key.channel().close();
        } catch (IOException gone) {
            key.cancel();
        }
    }

    private void ready(SelectionKey key) {
        try {
            if (key.isAcceptable()) {
                accept(key);
                return;
            }
            ClientSocket connection = (ClientSocket) key.attachment();
            if (key.isReadable()) {
                connection.read(buffer);
            }
            if (key.isValid() && key.isWritable()) {
                connection.write();
            }
            settle(connection);
        } catch (CancelledKeyException closed) {
            // Closed by a task of this very round.
            key.cancel();
        }
    }

    private void accept(SelectionKey port) {
        try {
            SocketChannel channel = ((ServerSocketChannel) port.channel()).accept();
            if (channel == null) {
                return;
            }
            boolean isLocal = channel.getLocalAddress() instanceof UnixDomainSocketAddress;
            channel.configureBlocking(false);
            if (!isLocal) {
                channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            }
            long number = ++lastConnection;
            SelectionKey key = channel.register(selector, SelectionKey.OP_READ);
            ClientSocket connection = new ClientSocket(
                    number, key, channel(channel, isLocal), new PasswordFilter(standIns), inputs);
            key.attach(connection);
            connections.put(number, connection);
            inputs.accept(new BorderInput.Connected(
                    number, (String) port.attachment(), isLocal, entropy.connectionSecrets()));
        } catch (IOException gone) {
            // The client gave up before it was taken: nobody waits for an answer.
            selector.wakeup();
        }
    }

    /** Source: PostgreSQL 15 manual §18.9: no TLS over unix sockets. */
    private ClientChannel channel(SocketChannel socket, boolean isLocal) {
        return encryption.isPresent() && !isLocal
                ? new StartupChannel(socket, encryption.get())
                : new PlainChannel(socket);
    }

    /** Forgets a connection that is over. */
    private void settle(ClientSocket connection) {
        if (connection.isOver()) {
            connections.remove(connection.number());
        }
    }

    /** Closes everything and waits for the thread to end. */
    @Override
    public void close() {
        isClosed = true;
        selector.wakeup();
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
