package io.biplane.gateway.live;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.BitSet;

/**
 * The TCP ports of a session: one for each node, and before them the load balancer's.
 *
 * @param host where they are; loopback unless the user says otherwise
 * @param first port of {@code n1}
 */
public record Ports(InetAddress host, int first) {
    /** Of {@code n1}. Source: the modelled system's default SQL port. */
    public static final int FIRST_DEFAULT = 26257;

    private static final int LAST = 65_535;

    /** The node's port; machines are called {@code n1} or {@code standby.n1} and up. */
    public int of(String node) {
        return first + Integer.parseInt(node.substring(node.lastIndexOf('n') + 1)) - 1;
    }

    /** The load balancer's. */
    public int balanced() {
        return first - 1;
    }

    /**
     * A block of free ports, from the wanted one up.
     *
     * @param nodes how many there may be
     * @throws IOException when there is none
     */
    public static Ports free(InetAddress host, int wantedFirst, int nodes) throws IOException {
        return free(host, wantedFirst, nodes, new BitSet());
    }

    /** The same outside the ports in {@code reserved}, to which the block is added. */
    public static Ports free(InetAddress host, int wantedFirst, int nodes, BitSet reserved)
            throws IOException {
        return new Ports(host, freeBlock(host, wantedFirst - 1, nodes + 1, reserved) + 1);
    }

    /**
     * The first of {@code count} free ports in a row, the wanted one or above.
     *
     * @throws IOException when there is none
     */
    public static int freeBlock(InetAddress host, int wanted, int count) throws IOException {
        return freeBlock(host, wanted, count, new BitSet());
    }

    /** The same outside the ports in {@code reserved}, to which the block is added. */
    public static int freeBlock(InetAddress host, int wanted, int count, BitSet reserved)
            throws IOException {
        int begin = wanted;
        int port = begin;
        while (port < begin + count) {
            if (port > LAST) {
                throw new IOException("no " + count + " free ports from " + wanted);
            }
            if (reserved.get(port) || !isFree(host, port)) {
                begin = port + 1;
            }
            port++;
        }
        reserved.set(begin, begin + count);
        return begin;
    }

    private static boolean isFree(InetAddress host, int port) {
        try (ServerSocket probe = new ServerSocket(port, 1, host)) {
            return probe.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
