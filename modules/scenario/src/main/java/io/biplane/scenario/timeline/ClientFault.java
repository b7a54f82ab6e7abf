package io.biplane.scenario.timeline;

import io.biplane.scenario.timeline.VerbFacts.Cost;
import io.biplane.scenario.timeline.VerbFacts.Course;
import io.biplane.scenario.timeline.VerbFacts.Role;

import java.util.List;

/** Faults of clients: of all those of one load. */
public sealed interface ClientFault extends Verb {
    /** Name of the load whose clients are meant. */
    String load();

    @Override
    default String label(List<List<String>> names) {
        return name() + " " + load();
    }

    /** {@code pause_clients}: the clients stand still, whatever they have begun. */
    @Declared(
            word = "pause_clients",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.NONE,
            doc =
                    "Suspends the clients of a load in the middle of their operations; their answers wait.")
    record PauseClients(String load) implements ClientFault {}

    /** {@code connection_storm}: the clients give up their connections, and all make new ones. */
    @Declared(
            word = "connection_storm",
            role = Role.FAULT,
            course = Course.MOMENT,
            cost = Cost.NONE,
            doc = "All clients of a load close their connections at once and log in again, as"
                    + " when their application restarts.")
    record ConnectionStorm(String load) implements ClientFault {}
}
