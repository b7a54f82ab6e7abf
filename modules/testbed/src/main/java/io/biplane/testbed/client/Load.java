package io.biplane.testbed.client;

import akka.actor.typed.ActorRef;

import io.biplane.testbed.measure.ErrorTally;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.tap.Taps;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;

/** A load that was begun, and the handle that ends it. Methods are control. */
public final class Load {
    private final LoadConfig config;
    private final Samples samples;
    private final ErrorTally errors;
    private final Set<String> readingAllRegions = new TreeSet<>();
    private final Taps taps;
    /** By their numbers. */
    private final Map<Integer, ActorRef<SqlClient.Command>> clients = new TreeMap<>();

    /** Where its clients connect; a failover changes it. */
    private String virtualCluster;

    Load(LoadConfig config, Taps taps) {
        this.taps = taps;
        this.config = config;
        this.virtualCluster = config.virtualCluster();
        this.samples = new Samples(
                config.virtualCluster(), config.name(), config.schedule().isClosedLoop());
        this.errors = new ErrorTally(config.name());
    }

    /** What it was begun with. */
    public LoadConfig config() {
        return config;
    }

    /** The faults that wait for its transactions. */
    Taps taps() {
        return taps;
    }

    /** What its operations came to so far. */
    public Samples samples() {
        return samples;
    }

    /** What its clients were told so far where an operation did not end well. */
    ErrorTally errors() {
        return errors;
    }

    /** The scripts that have read all regions so far, sorted. */
    public List<String> scriptsReadingAllRegions() {
        return List.copyOf(readingAllRegions);
    }

    void noteAllRegions(String script) {
        readingAllRegions.add(script);
    }

    /** Each client gives its connection up, if it has one, and makes another. */
    public void reconnect() {
        tellAll(SqlClient.Reconnect.INSTANCE);
    }

    /** Nothing more is due; what was due may still be sent and answered. */
    public void stop() {
        tellAll(SqlClient.Stop.INSTANCE);
    }

    /**
     * Ends the load, as soon as its clients hear of it: what was due and has no answer is
     * unanswered, and nothing is sent any more. What is under way may still have its effect, and
     * the history says so when a client hears of it.
     */
    public void end() {
        tellAll(SqlClient.End.INSTANCE);
    }

    /** Where its clients connect now: {@code west.main} after a failover. */
    public String virtualCluster() {
        return virtualCluster;
    }

    /** Keeps its clients from sending new operations, or lets them go on. */
    public void hold(boolean isHeld) {
        tellAll(new SqlClient.Hold(isHeld));
    }

    /** @param orders what each client is sent, by its number */
    void moveTo(String other, IntFunction<SqlClient.Command> orders) {
        virtualCluster = other;
        samples.movedTo(other);
        clients.forEach((number, client) -> client.tell(orders.apply(number)));
    }

    void add(int number, ActorRef<SqlClient.Command> client) {
        clients.put(number, client);
    }

    private void tellAll(SqlClient.Command command) {
        clients.values().forEach(client -> client.tell(command));
    }
}
