package io.biplane.gateway.watch;

import io.biplane.kernel.network.Network;

/** Reads the state of simulated links. */
public final class Links {
    private Links() {}

    /** Whether any packets pass between two machines, in both directions. */
    public static boolean connect(Network network, String one, String other) {
        return network.loss(network.endpoint(one), network.endpoint(other)) < 1
                && network.loss(network.endpoint(other), network.endpoint(one)) < 1;
    }
}
