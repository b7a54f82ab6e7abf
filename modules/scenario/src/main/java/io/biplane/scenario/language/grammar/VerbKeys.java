package io.biplane.scenario.language.grammar;

import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.Declared;
import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts.Role;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The verbs of the timeline and their keys, as their records declare them. */
public final class VerbKeys {
    /** The order of the reference. A verb that is missing here comes last in its part. */
    private static final List<String> ORDER = List.of("""
            drain restart stop add_node move_node decommission upgrade_binary rollback rollout
            finalize set_setting sql transfer_lease transfer_leadership split backup restore
            failover failback pause_stream resume_stream mark kill power_off wipe pause resume
            stall_actor partition one_way partition_ring isolate slow_network hold_packets
            drop_connections slow_disk disk_stall disk_full sync_error lost_sync torn_tail
            damage_disk slow_cpu lose_cores heap_pressure clock_jump clock_skew crash_sql_server
            abandon_transaction pause_clients connection_storm hostile_client
            lose_commit_reply drop_before_commit fail_commit fail_first_write ambiguous_commit
            ambiguous_rollback object_store_outage heal
            """.split("\\s+"));

    /** All verbs: operations, then faults. */
    public static final List<VerbShape> VERBS = declared(Verb.class)
            .map(VerbShape::of)
            .sorted(Comparator.comparing(VerbKeys::isAmongFaults)
                    .thenComparing(verb ->
                            ORDER.contains(verb.word()) ? ORDER.indexOf(verb.word()) : ORDER.size())
                    .thenComparing(VerbShape::word))
            .toList();

    private static final Map<String, VerbShape> BY_WORD = new TreeMap<>();

    static {
        VERBS.forEach(verb -> BY_WORD.put(verb.word(), verb));
    }

    /** What somebody does to a cluster that is well, in the order of the reference. */
    public static final List<VerbShape> OPERATIONS =
            VERBS.stream().filter(verb -> !isAmongFaults(verb)).toList();

    /** Faults and what ends them, in the order of the reference. */
    public static final List<VerbShape> FAULTS =
            VERBS.stream().filter(VerbKeys::isAmongFaults).toList();

    /** The rows that a statement has to give. */
    public static final SchemaKey<List<List<String>>> ROWS =
            of(AdminVerb.Sql.class).key("rows");

    private VerbKeys() {}

    private static Stream<Class<? extends Verb>> declared(Class<? extends Verb> type) {
        if (type.isSealed()) {
            return Stream.of(type.getPermittedSubclasses())
                    .flatMap(kind -> declared(kind.asSubclass(Verb.class)));
        }
        return type.isAnnotationPresent(Declared.class) ? Stream.of(type) : Stream.empty();
    }

    private static boolean isAmongFaults(VerbShape verb) {
        return verb.facts().role() == Role.FAULT || verb.facts().role() == Role.REMEDY;
    }

    /** How the verb of a record is written. */
    public static VerbShape of(Class<? extends Verb> type) {
        return VERBS.stream().filter(verb -> verb.type() == type).findFirst().orElseThrow();
    }

    /** The verb of a written step, if it has a known one. */
    public static Optional<VerbShape> of(Tree step) {
        return step.keys().stream().filter(BY_WORD::containsKey).findFirst().map(BY_WORD::get);
    }

    /** The verbs' words. */
    public static List<String> words() {
        return VERBS.stream().map(VerbShape::word).toList();
    }

    /** Words of the verbs that take {@code for}: of what they leave something can be ended. */
    public static List<String> wordsWithFor() {
        return VERBS.stream()
                .filter(verb -> verb.facts().takesFor())
                .map(VerbShape::word)
                .toList();
    }
}
