package io.biplane.kernel.network;

import java.util.BitSet;
import java.util.Optional;

/** A machine's plug in the network: its name, its place, and the process that listens there now. */
public final class Endpoint {
    private final int index;
    private final String name;
    private final String region;
    private final String zone;
    /** By index: those to which the last dial was too slow, and none has got through since. */
    private final BitSet slowDials = new BitSet();

    private Peer process;
    private boolean powered = true;
    private boolean hasConnectionPerSession;

    Endpoint(int index, String name, String region, String zone) {
        this.index = index;
        this.name = name;
        this.region = region;
        this.zone = zone;
    }

    int index() {
        return index;
    }

    public String name() {
        return name;
    }

    public String region() {
        return region;
    }

    public String zone() {
        return zone;
    }

    /** The process that runs on the machine now. */
    public Optional<Peer> process() {
        return Optional.ofNullable(process);
    }

    Peer processOrNull() {
        return process;
    }

    /** Whether its process takes a connection with another machine for standing. */
    public boolean isConnectedTo(Endpoint other) {
        return process != null && process.contact(other).isPresent();
    }

    /** Whether delays keep this machine from making the connection that it lacks with another. */
    public boolean cannotDial(Endpoint other) {
        return slowDials.get(other.index);
    }

    void dialed(Endpoint other, boolean isTooSlow) {
        slowDials.set(other.index, isTooSlow);
    }

    /** A process starts to listen. */
    public void attach(Peer started) {
        process = started;
    }

    /** No process listens any more; senders are refused while the machine is powered. */
    public void detach() {
        process = null;
    }

    /**
     * Its processes have a connection for each session, as a driver has, and not one for each peer.
     * Each message between it and a service is the first of a new connection, and what goes to one
     * actor shares one: what is lost or late in one holds up no other. To be said before anything
     * is sent.
     */
    public void connectPerSession() {
        hasConnectionPerSession = true;
    }

    boolean hasConnectionPerSession() {
        return hasConnectionPerSession;
    }

    /** Whether the machine answers at all. */
    public boolean isPowered() {
        return powered;
    }

    /** Switches the machine's power. */
    public void power(boolean on) {
        powered = on;
    }
}
