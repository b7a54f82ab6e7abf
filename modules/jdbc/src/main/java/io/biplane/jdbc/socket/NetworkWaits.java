package io.biplane.jdbc.socket;

import io.biplane.jdbc.thread.AppThread;
import io.biplane.jdbc.thread.Waits;
import io.biplane.kernel.network.Endpoint;
import io.biplane.kernel.network.Network;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.client.Loads;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** How the JDK's sockets block. */
final class NetworkWaits {
    /** A SYN is sent again after 1 s, 2 s, 4 s and so on. Source: tcp_syn_retries in tcp(7). */
    private static final int SYN_RETRIES = 6;

    private NetworkWaits() {}

    /**
     * Waits like {@link Waits#forNetwork}. An interrupt closes the socket of a virtual thread, and
     * has no effect on a platform thread.
     */
    static boolean until(String what, BooleanSupplier isOver, long timeoutNanos, Runnable close)
            throws SocketException {
        AppThread me = Thread.currentThread().isVirtual() ? AppThread.current() : null;
        if (me == null || isOver.getAsBoolean()) {
            return Waits.forNetwork(what, isOver, timeoutNanos);
        }
        boolean isInTime = Waits.forNetwork(
                what, () -> isOver.getAsBoolean() || me.isInterrupted(), timeoutNanos);
        if (me.isInterrupted()) {
            close.run();
            throw new SocketException("Closed by interrupt");
        }
        return isInTime;
    }

    /**
     * Waits until the machine of a node or load balancer answers a SYN from a client's, which it
     * does unless one is cut off or has no power.
     */
    static void forHandshake(Network network, String client, String port, long timeoutNanos)
            throws IOException {
        String server = serverOf(port);
        long deadline = Waits.deadline(timeoutNanos);
        for (int retry = 0; !answers(network, client, server); retry++) {
            long pause = Math.min(TimeUnit.SECONDS.toNanos(1L << retry), Waits.remaining(deadline));
            until("a connection to " + server, () -> false, pause, () -> {});
            if (Waits.remaining(deadline) <= 0) {
                throw new SocketTimeoutException("Connect timed out");
            }
            if (retry == SYN_RETRIES) {
                throw new ConnectException("Connection timed out");
            }
        }
    }

    /** Waits as a socket's read does, until its link is not cut or it is closed. */
    static void forLink(Network network, String client, String port, SimSocket socket)
            throws IOException {
        if (!until(
                "a reply from " + serverOf(port),
                () -> socket.isClosed() || answers(network, client, serverOf(port)),
                timeout(socket.getSoTimeout()),
                socket::close)) {
            throw new SocketTimeoutException("Read timed out");
        }
        if (socket.isClosed()) {
            throw new SocketException("Socket closed");
        }
    }

    private static String serverOf(String port) {
        return Border.isBalancer(port) ? port + Loads.BALANCER : port;
    }

    /** A socket's timeout, for which zero means none. */
    static long timeout(long millis) {
        return millis <= 0 ? Waits.FOREVER : TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private static boolean answers(Network network, String from, String to) {
        Endpoint client = network.endpoint(from);
        Endpoint server = network.endpoint(to);
        return network.loss(client, server) < 1 && network.loss(server, client) < 1;
    }
}
