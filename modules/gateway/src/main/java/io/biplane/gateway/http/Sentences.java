package io.biplane.gateway.http;

import io.biplane.explain.event.EventSentence;
import io.biplane.kernel.trace.StateChange;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.testbed.cluster.SimClusters;

import org.jspecify.annotations.NullMarked;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Trace events in the console's words. */
@NullMarked
final class Sentences {
    /** Fields whose values get the name of their cluster, where there are two. */
    private static final Pattern LOCAL_NAME = Pattern.compile("[nr]\\d+");

    /** A member of the field {@code replicas}, with the mark of its type. */
    private static final Pattern REPLICA = Pattern.compile("(n\\d+)(.*)");

    private Sentences() {}

    /**
     * Empty for a routine event.
     *
     * @param tenants see {@link TenantNames}
     */
    static Optional<String> notable(TraceEvent event, Map<String, String> tenants) {
        return EventSentence.of(kind(event))
                .filter(EventSentence::isNotable)
                .map(sentence -> fill(sentence, event, tenants));
    }

    /** An event without a template is described by its kind and fields. */
    static String any(TraceEvent event, Map<String, String> tenants) {
        return EventSentence.of(kind(event))
                .map(sentence -> fill(sentence, event, tenants))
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

    private static String fill(
            EventSentence sentence, TraceEvent event, Map<String, String> tenants) {
        return sentence.brief(name -> {
            String value = value(name, event);
            return switch (name) {
                case "tenant_id", "standby_id" -> tenants.getOrDefault(value, value);
                case "replicas" -> replicas(value, event.host());
                default -> value;
            };
        });
    }

    /** {@code n1,n4L} becomes {@code on n1 and n4 (catching up)}. */
    static String replicas(String field, String host) {
        String list = Arrays.stream(field.split(","))
                .map(replica -> REPLICA.matcher(replica)
                        .replaceFirst(found -> SimClusters.beside(host, found.group(1))
                                + switch (found.group(2)) {
                                    case "L" -> " (catching up)";
                                    case "N" -> " (non-voting)";
                                    case "+" -> " (joining)";
                                    case "-" -> " (leaving)";
                                    default -> found.group(2);
                                }))
                .collect(Collectors.joining(", "));
        return "on " + list.replaceFirst(", ([^,]*)$", " and $1");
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
