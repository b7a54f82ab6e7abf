package io.biplane.scenario.language.types;

import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.RangeRef;
import io.biplane.scenario.timeline.Target;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Nodes by name or role, and ranges. */
public final class TargetText {
    /** Of a range or a client; fits an {@code int}. */
    private static final String NUMBER = "[1-9][0-9]{0,8}";

    /** A load's name, or a name that SQL takes without quotes. It has one group, like a name. */
    private static final String TABLE_NAME = "[a-z]([a-z0-9_-]*[a-z0-9_])?";

    /** The same after its database, its schema, or both. */
    private static final String TABLE_PATH = "(?:[a-z][a-z0-9_-]*\\.){0,2}" + TABLE_NAME;

    static final String RANGE_PATTERN = Names.IN_CLUSTER + "system\\.(meta|liveness)|"
            + Names.IN_CLUSTER + Names.NAME + "\\." + TABLE_PATH + "(/" + NUMBER + ")?|r" + NUMBER;

    private static final Map<String, Target.RangeRole> RANGE_ROLES =
            Names.wordsOf(Target.RangeRole.values());
    private static final Map<String, Target.PlaceKind> PLACES =
            Names.wordsOf(Target.PlaceKind.values());
    private static final Map<String, Target.GroupKind> GROUPS =
            Names.wordsOf(Target.GroupKind.values());

    static final String TARGET_PATTERN = Names.IN_CLUSTER + "n[1-9][0-9]*"
            + "|(" + String.join("|", RANGE_ROLES.keySet()) + ")\\((" + RANGE_PATTERN + ")\\)"
            + "|gateway\\(staged\\)"
            + "|" + Target.Kafka.NAME
            + "|coordinator\\(" + Names.NAME + "\\)"
            + "|clients\\(" + Names.NAME + "\\)"
            + "|gateway\\(" + Names.NAME + "-" + NUMBER + "\\)"
            + "|(" + String.join("|", PLACES.keySet()) + ")\\(" + Names.NAME + "\\)"
            + "|" + Names.IN_CLUSTER + "(" + String.join("|", GROUPS.keySet()) + ")";

    private static final Pattern CALL = Pattern.compile("([a-z_]+)\\((.*)\\)");
    private static final Pattern TABLE_RANGE = Pattern.compile(
            "(" + Names.IN_CLUSTER + Names.NAME + ")\\.(" + TABLE_PATH + ")(?:/([1-9][0-9]*))?");
    private static final Pattern CLIENT = Pattern.compile("(" + Names.NAME + ")-(" + NUMBER + ")");

    /** A range. */
    public static final ScalarType<RangeRef> RANGE = ScalarType.text(
            "range",
            "a range such as main.kv/3, system.liveness or r7",
            "main.kv/3",
            RANGE_PATTERN,
            (text, position) -> range(text));

    static final String TABLE_PATTERN = Names.IN_CLUSTER + Names.NAME + "\\." + TABLE_PATH;

    /** A whole table. */
    public static final ScalarType<RangeRef.OfTable> TABLE = ScalarType.text(
            "table", "a table such as main.kv", "main.kv", TABLE_PATTERN, (text, position) -> {
                if (!text.matches(TABLE_PATTERN)) {
                    throw BadValue.shape(
                            "'" + text + "' is no table",
                            "<virtual cluster>.<table> as in main.kv");
                }
                return table(text);
            });

    private static final String PINNED_PATTERN =
            "system\\.(meta|liveness)|" + Names.NAME + "\\." + Names.NAME + "(/" + NUMBER + ")?";

    /** A table, one of its ranges, or a range of the control plane, as named within a cluster. */
    public static final ScalarType<RangeRef> PINNED = ScalarType.text(
            "pinned-range",
            "a table such as main.kv, a range such as main.kv/3, or system.liveness",
            "main.kv",
            PINNED_PATTERN,
            (text, position) -> {
                if (!text.matches(PINNED_PATTERN)) {
                    throw BadValue.shape(
                            "'" + text + "' is neither a table nor a range of this cluster",
                            "<virtual cluster>.<load> as in main.kv, one of its ranges as in "
                                    + "main.kv/3, system.liveness, or system.meta");
                }
                return range(text);
            });

    /** One or more nodes. */
    public static final ScalarType<Target> TARGET = ScalarType.text(
            "target",
            "a node such as n3, or a role such as leaseholder(main.kv)",
            "n3",
            TARGET_PATTERN,
            TargetText::target);

    private static final String EVERYWHERE = "everywhere";

    private static final String WITH = "with ";

    /** Where clients are when the network parts: with a node, or (empty) with every one. */
    public static final ScalarType<Optional<Target>> CLIENTS = ScalarType.text(
            "clients",
            "everywhere, or with a node or role that is named, such as with n1",
            "with n1",
            EVERYWHERE + "|" + WITH + "(" + TARGET_PATTERN + ")",
            (text, position) -> {
                if (text.equals(EVERYWHERE)) {
                    return Optional.empty();
                }
                if (!text.startsWith(WITH)) {
                    throw BadValue.shape(
                            "'" + text + "' is no place for clients", "everywhere, or with n1");
                }
                return Optional.of(target(text.substring(WITH.length()), position));
            });

    private TargetText() {}

    static RangeRef range(String text) throws BadValue {
        if (!text.matches(RANGE_PATTERN)) {
            throw BadValue.shape(
                    "'" + text + "' is no range",
                    "<virtual cluster>.<load>/<number> as in main.kv/3, system.liveness, "
                            + "system.meta, or r7");
        }
        if (text.matches("r[1-9][0-9]*")) {
            return new RangeRef.ById("", Long.parseLong(text.substring(1)));
        }
        if (text.matches(Names.IN_CLUSTER + "system\\.(meta|liveness)")) {
            return new RangeRef.OfSystem(
                    text.substring(0, text.lastIndexOf('.')),
                    text.endsWith("meta")
                            ? RangeRef.SystemRange.META
                            : RangeRef.SystemRange.LIVENESS);
        }
        return table(text);
    }

    private static RangeRef.OfTable table(String text) throws BadValue {
        Matcher matcher = TABLE_RANGE.matcher(text);
        if (!matcher.matches()) {
            throw BadValue.shape("'" + text + "' is no range");
        }
        // Group numbers: each name pattern holds one group of its own.
        int index = matcher.group(5) == null ? 1 : Integer.parseInt(matcher.group(5));
        return new RangeRef.OfTable(
                matcher.group(1), matcher.group(3), index, matcher.group(5) != null);
    }

    static Target target(String text, SourcePosition position) throws BadValue {
        Matcher call = CALL.matcher(text);
        if (call.matches()) {
            return role(call.group(1), call.group(2), text, position);
        }
        if (text.equals(Target.Kafka.NAME)) {
            return new Target.Kafka(position);
        }
        int dot = text.indexOf('.');
        String word = text.substring(dot + 1);
        if (GROUPS.containsKey(word) && text.matches(Names.IN_CLUSTER + word)) {
            return new Target.Group(
                    text.substring(0, Math.max(0, dot)), GROUPS.get(word), position);
        }
        if (text.matches(Names.IN_CLUSTER + "n[1-9][0-9]*")) {
            return new Target.Named(text, position);
        }
        throw unknown(text, text);
    }

    private static Target role(String word, String argument, String text, SourcePosition position)
            throws BadValue {
        if (RANGE_ROLES.containsKey(word)) {
            return new Target.OfRange(RANGE_ROLES.get(word), range(argument), position);
        }
        if (PLACES.containsKey(word) && argument.matches(Names.NAME)) {
            return new Target.OfPlace("", PLACES.get(word), argument, position);
        }
        if (word.equals("clients") && argument.matches(Names.NAME)) {
            return new Target.Clients(argument, position);
        }
        if (word.equals("coordinator") && argument.matches(Names.NAME)) {
            return new Target.Coordinator(argument, position);
        }
        if (word.equals("gateway") && argument.equals("staged")) {
            return new Target.StagedGateway(position);
        }
        Matcher client = CLIENT.matcher(argument);
        if (word.equals("gateway") && client.matches()) {
            int number = Integer.parseInt(client.group(client.groupCount()));
            return new Target.Gateway("", client.group(1), number, position);
        }
        throw unknown(word, text);
    }

    private static BadValue unknown(String word, String text) {
        boolean numbered = text.matches("(node|N)?[-_ ]?[1-9][0-9]*");
        String hint = numbered
                ? " (did you mean 'n" + text.replaceAll("[^0-9]", "") + "'?)"
                : Suggestion.hint(word, words());
        return BadValue.shape(
                "'" + text + "' is neither a node nor a role" + hint,
                "nodes are n1, n2, …; roles: leaseholder(main.kv), leader(main.kv), "
                        + "follower(main.kv),"
                        + " gateway(kv-1), coordinator(backup), region(…), zone(…), clients(kv), "
                        + String.join(", ", GROUPS.keySet()));
    }

    /** All roles' words. */
    static List<String> words() {
        List<String> words = new ArrayList<>(RANGE_ROLES.keySet());
        words.add("gateway");
        words.add("coordinator");
        words.add("clients");
        words.addAll(PLACES.keySet());
        words.addAll(GROUPS.keySet());
        return words;
    }
}
