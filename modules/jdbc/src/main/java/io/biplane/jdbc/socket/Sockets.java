package io.biplane.jdbc.socket;

import io.biplane.jdbc.thread.AppProcess;
import io.biplane.jdbc.thread.Origin;
import io.biplane.jdbc.thread.Turns;
import io.biplane.kernel.sim.Simulation;
import io.biplane.sqlserver.port.ConnectionSecrets;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.border.BorderInput;
import io.biplane.testbed.border.BorderOutput;
import io.biplane.testbed.tap.ConnectionLog;
import io.biplane.testbed.tap.Taps;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The connections of one run's application. */
public final class Sockets {
    private static final String FOREIGN_THREAD = "' is not an application thread of a running"
            + " @BiplaneTest, so it cannot use the simulated database. Connect in the test or in"
            + " @BeforeEach, on threads that are started there by code that the agent rewrites. ";

    private static final String STALE = "this connection belongs to a test or seed that has ended."
            + " Open connections and pools in the test or in @BeforeEach, and do not keep them in"
            + " static fields";

    private final Turns turns;
    private final Simulation simulation;
    private final Listener listener;
    private final Map<Long, SimSocket> open = new TreeMap<>();
    private final List<AppProcess> processes = new ArrayList<>();
    private final Taps taps;
    private long opened;

    /** Receives what a test's verdict depends on. */
    public interface Listener {
        /** The application has read bytes from a node. */
        void answered();

        /** Creates the database and the user of a redirected connection, unless they exist. */
        void prepare(Login login) throws SocketException;

        /** The test has misused a connection. Called on any thread. */
        void misused(String message);
    }

    private Sockets(Turns turns, Simulation simulation, Listener listener) {
        this.turns = turns;
        this.simulation = simulation;
        this.listener = listener;
        this.taps = new Taps(turns.time()::nowNanos);
        taps.setLinks(this::awaitLink);
    }

    private void awaitLink(ConnectionLog connection) throws IOException {
        SimSocket socket = open.get(connection.number());
        if (socket != null) {
            NetworkWaits.forLink(
                    simulation.network(), hostOf(socket.process()), connection.port(), socket);
        }
    }

    /** Lets the threads of a run connect through a border, whose output this takes over. */
    public static Sockets install(
            Turns turns, Simulation simulation, Border border, Listener listener) {
        Sockets sockets = turns.local(
                Sockets.class, Sockets.class, () -> new Sockets(turns, simulation, listener));
        // The seed reproduces the input, so it need not be kept.
        simulation.inbox().recordTo(input -> {});
        border.onOutput(sockets::deliver);
        return sockets;
    }

    /** Those of the calling thread's run. */
    static Sockets current() throws SocketException {
        Turns turns = Turns.current();
        if (turns == null) {
            Turns used = Turns.ofForeignThread();
            if (used != null && used.time() instanceof Listener listener) {
                listener.misused(foreignThread());
            }
            throw new SocketException(foreignThread());
        }
        return turns.local(Sockets.class, Sockets.class, () -> {
            throw new IllegalStateException("the run has no cluster");
        });
    }

    /** The statements of the connections, and the faults that wait for them. */
    public Taps taps() {
        return taps;
    }

    /** Closes the connections that the application has left open, as its process's end would. */
    public void closeAll() {
        List.copyOf(open.values()).forEach(SimSocket::hangUp);
    }

    /** Lets a process of an instance connect, and returns its number for a {@link JdbcAddress}. */
    public int add(AppProcess process) {
        processes.add(process);
        return processes.size();
    }

    /** Forgets the connections of a process that has died. The kernel resets them, if it can. */
    public void forget(AppProcess dead) {
        open.values().stream()
                .filter(socket -> socket.process() == dead)
                .forEach(SimSocket::abandon);
        open.values().removeIf(socket -> socket.process() == dead);
    }

    void prepare(Login login) throws SocketException {
        checkCaller();
        listener.prepare(login);
    }

    SimSocket open(String port, int from, long connectTimeoutNanos) throws IOException {
        checkCaller();
        if (from > processes.size()) {
            listener.misused(STALE);
            throw new SocketException(STALE);
        }
        AppProcess process = from == 0 ? AppProcess.current() : processes.get(from - 1);
        checkCaller(process);
        NetworkWaits.forHandshake(simulation.network(), hostOf(process), port, connectTimeoutNanos);
        checkCaller(process);
        SimSocket socket = new SimSocket(this, ++opened, port, process);
        open.put(opened, socket);
        ConnectionSecrets secrets = new ConnectionSecrets(
                (int) simulation.random("application.secrets").nextLong(),
                ConnectionSecrets.NONE.nonce(),
                ConnectionSecrets.NONE.mockSaltKey());
        send(process, new BorderInput.Connected(opened, port, false, secrets));
        return socket;
    }

    /** Sends to the cluster when time next passes. */
    void send(@Nullable AppProcess process, BorderInput input) {
        if (input instanceof BorderInput.HungUp) {
            open.remove(input.connection());
        }
        simulation.inbox().submit(Border.channelOf(hostOf(process)), input);
        simulation.inbox().drain();
    }

    private static String hostOf(@Nullable AppProcess process) {
        return process == null ? Border.HOST : process.host().name();
    }

    void answered() {
        listener.answered();
    }

    boolean isOwnThread() {
        return Turns.current() == turns && !turns.isEnding();
    }

    /** Throws, and fails the test, unless the caller may use a connection of a process. */
    void checkCaller(@Nullable AppProcess owner) throws SocketException {
        checkCaller();
        AppProcess caller = AppProcess.current();
        if (caller == owner || caller == null && owner != null && owner.isAlive()) {
            return;
        }
        String message = caller == null
                ? "the test uses an object of " + owner + ". Call an instance with App.call or"
                        + " App.run, which take its current object and report its death"
                : caller + " uses a connection of " + (owner == null ? "the test" : owner)
                        + ". Create each instance's pool in its factory, and do not keep it in a"
                        + " static field";
        listener.misused(message);
        throw new SocketException(message);
    }

    /** Throws, and fails the test, unless the caller is a thread of this run. */
    private void checkCaller() throws SocketException {
        if (isOwnThread()) {
            return;
        }
        Turns callers = Turns.current();
        if (callers == turns) {
            // An exception would only feed a retry loop.
            throw turns.unwind();
        }
        if (callers != null) {
            current().listener.misused(STALE);
        } else {
            listener.misused(foreignThread());
        }
        throw new SocketException(callers == null && !turns.isEnding() ? foreignThread() : STALE);
    }

    private static String foreignThread() {
        return "thread '" + Thread.currentThread().getName() + FOREIGN_THREAD
                + Origin.ofCurrentThread();
    }

    private void deliver(BorderOutput output) {
        SimSocket socket = open.get(output.connection());
        if (socket != null && socket.receive(output)) {
            turns.signal();
        }
    }
}
