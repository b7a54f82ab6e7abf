package io.biplane.scenario.language.types;

import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.scenario.timeline.ActorName;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Actors of a node's process. */
public final class ActorText {
    /**
     * Those below a node's guardian, which are there as long as it serves; a test of the test bed
     * holds the list to a node.
     */
    public static final List<String> OF_NODE = List.of(
            "clock",
            "control-coordinator",
            "control-watch",
            "disk-stall-detector",
            "gateway",
            "gossip",
            "health",
            "join",
            "kv-client",
            "kv-server",
            "liveness",
            "store",
            "store-liveness",
            "virtual-clusters");

    private static final Pattern REPLICA = Pattern.compile("replica\\((.*)\\)");
    private static final String PATH_PATTERN =
            "(" + String.join("|", OF_NODE) + ")(/[A-Za-z0-9_-]+)*";

    /** An actor. */
    public static final ScalarType<ActorName> ACTOR = ScalarType.text(
            "actor",
            "an actor such as replica(main.kv), liveness, or virtual-clusters/main/kv-client",
            "liveness",
            "replica\\((" + TargetText.RANGE_PATTERN + ")\\)|" + PATH_PATTERN,
            (text, position) -> actor(text));

    private ActorText() {}

    private static ActorName actor(String text) throws BadValue {
        Matcher replica = REPLICA.matcher(text);
        if (replica.matches()) {
            return new ActorName.Replica(TargetText.range(replica.group(1)));
        }
        if (text.matches(PATH_PATTERN)) {
            return new ActorName.Path(text);
        }
        String first = text.replaceFirst("^/?(user/)?", "").replaceFirst("/.*", "");
        throw BadValue.shape(
                "'" + text + "' is no actor of a node" + Suggestion.hint(first, OF_NODE),
                "replica(main.kv), or a path that begins with " + String.join(", ", OF_NODE));
    }
}
