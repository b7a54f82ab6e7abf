package io.biplane.testbed.client;

import akka.actor.typed.ActorRef;

import io.biplane.testbed.measure.ErrorTally;
import io.biplane.testbed.measure.Samples;

import java.util.ArrayList;
import java.util.List;

/** A load that was begun, and the handle that ends it. Methods are control. */
public final class Load {
    private final LoadConfig config;
    private final Samples samples;
    private final ErrorTally errors;
    private final List<ActorRef<SqlClient.Command>> clients = new ArrayList<>();

    Load(LoadConfig config) {
        this.config = config;
        this.samples = new Samples(
                config.virtualCluster(), config.name(), config.schedule().isClosedLoop());
        this.errors = new ErrorTally(config.name());
    }

    /** What it was begun with. */
    public LoadConfig config() {
        return config;
    }

    /** What its operations came to so far. */
    public Samples samples() {
        return samples;
    }

    /** What its clients were told so far where an operation did not end well. */
    ErrorTally errors() {
        return errors;
    }

    /** Each client gives its connection up, if it has one, and makes another. */
    public void reconnect() {
        clients.forEach(client -> client.tell(SqlClient.Reconnect.INSTANCE));
    }

    /** Nothing more is due; what was due may still be sent and answered. */
    public void stop() {
        clients.forEach(client -> client.tell(SqlClient.Stop.INSTANCE));
    }

    /**
     * Ends the load, as soon as its clients hear of it: what was due and has no answer is
     * unanswered, and nothing is sent any more. What is under way may still have its effect, and
     * the history says so when a client hears of it.
     */
    public void end() {
        clients.forEach(client -> client.tell(SqlClient.End.INSTANCE));
    }

    void add(ActorRef<SqlClient.Command> client) {
        clients.add(client);
    }
}
