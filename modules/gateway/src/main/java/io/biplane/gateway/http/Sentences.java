package io.biplane.gateway.http;

import io.biplane.explain.event.EventSentence;
import io.biplane.kernel.trace.StateChange;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.testbed.cluster.SimClusters;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Trace events in the console's words. */
@NullMarked
final class Sentences {
    /** Fields whose values get the name of their cluster, where there are two. */
    private static final Pattern LOCAL_NAME = Pattern.compile("[nr]\\d+");

    private Sentences() {}

    /** Empty for a routine event. */
    static Optional<String> notable(TraceEvent event) {
        return EventSentence.of(kind(event))
                .filter(EventSentence::isNotable)
                .map(sentence -> fill(sentence, event));
    }

    /** An event without a template is described by its kind and fields. */
    static String any(TraceEvent event) {
        return EventSentence.of(kind(event))
                .map(sentence -> fill(sentence, event))
                .orElseGet(() -> (event.host().isEmpty() ? "The network" : event.host())
                        + " reported " + kind(event)
                        + fields(event).stream()
                                .map(field -> ", " + field.name() + " " + field.value())
                                .collect(Collectors.joining())
                        + ".");
    }

    private static String kind(TraceEvent event) {
        if (event instanceof TraceEvent.StateChanged changed) {
            return changed.change().kind();
        }
        return event instanceof TraceEvent.Fault fault ? fault.kind() : "";
    }

    private static List<StateChange.Field> fields(TraceEvent event) {
        return event instanceof TraceEvent.StateChanged changed
                ? changed.change().fields()
                : List.of();
    }

    private static String fill(EventSentence sentence, TraceEvent event) {
        return sentence.brief(name -> value(name, event));
    }

    private static String value(String name, TraceEvent event) {
        String value = fields(event).stream()
                .filter(field -> field.name().equals(name))
                .map(field -> String.valueOf(field.value()))
                .findFirst()
                .orElse(event.host());

        return LOCAL_NAME.matcher(value).matches()
                ? SimClusters.beside(event.host(), value)
                : value;
    }
}
