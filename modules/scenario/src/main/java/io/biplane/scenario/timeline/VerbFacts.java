package io.biplane.scenario.timeline;

import java.util.List;
import java.util.Objects;

/**
 * What holds of a verb whatever its keys say. Stands once, {@link Declared} on the verb's record;
 * the grammar, the checks, the runner and the reports read it there.
 *
 * @param word the verb in the language: {@code slow_disk}
 * @param course how what it does goes on
 * @param role whether users think of it as something that goes wrong, or as a step of somebody's
 *     work
 * @param effect what it does to the processes of its nodes
 * @param cost what it takes of the {@link FaultBudget}
 */
public record VerbFacts(
        String word, Course course, Role role, Effect effect, Cost cost, List<Trait> traits) {
    private static final ClassValue<VerbFacts> DECLARED = new ClassValue<>() {
        @Override
        protected VerbFacts computeValue(Class<?> type) {
            Declared verb = Objects.requireNonNull(
                    type.getAnnotation(Declared.class), type + " is not @Declared");
            return new VerbFacts(
                    verb.word(),
                    verb.course(),
                    verb.role(),
                    verb.effect(),
                    verb.cost(),
                    List.of(verb.traits()));
        }
    };

    /** Of a verb that only tests make. It costs the cluster nothing. */
    public VerbFacts(String word, Course course, boolean fault, Effect effect) {
        this(word, course, fault ? Role.FAULT : Role.OPERATION, effect, Cost.NONE, List.of());
    }

    /** Those that a record declares. */
    public static VerbFacts of(Class<? extends Verb> verb) {
        return DECLARED.get(verb);
    }

    /** Whether users think of it as something that goes wrong. */
    public boolean fault() {
        return role == Role.FAULT || role == Role.DRAIN;
    }

    /** Whether the verb goes with {@code for}: what it leaves can be ended later. */
    public boolean takesFor() {
        return course == Course.LEAVES || course == Course.WAITS || course == Course.LASTS;
    }

    /** Whether its end, by {@code for} or another step, is called a healing. */
    public boolean heals() {
        return fault() && takesFor();
    }

    /** Whether a {@code heal} without a step ends it; that starts no node. */
    public boolean endsWithHealOfAll() {
        return heals() && effect != Effect.ENDS;
    }

    /** Whether a {@code resume} of its nodes ends it. */
    public boolean endsWithResume() {
        return effect == Effect.PAUSES;
    }

    /** Whether its nodes are away until they are started. */
    public boolean endsWithStart() {
        return effect == Effect.ENDS || effect == Effect.DRAINS;
    }

    /** Whether it is over when the process that it has met ends. */
    public boolean endsWithProcess() {
        return traits.contains(Trait.HANGS_PROCESS);
    }

    /** What users think of a verb. */
    public enum Role {
        /** Somebody does it to a cluster that is well. */
        OPERATION,
        /** An operation that begins with a drain. It takes its nodes away, as a fault does. */
        DRAIN,
        FAULT,
        REMEDY
    }

    /** What a verb takes of the {@link FaultBudget}. */
    public enum Cost {
        NONE,
        /** The nodes of its only side serve nobody while it lasts. */
        NODES,
        /** The same, and no heal brings back what it takes: a disk, or a record on it. */
        NODES_FOR_GOOD,
        /** The nodes of its only side are away one after the other, each for a start. */
        NODES_IN_TURN,
        /** Nothing passes between its sides, one way at least, while it lasts. */
        LINKS,
        /** Each of its nodes reaches its neighbours alone. */
        RING;

        /** Whether its nodes are away all at once. */
        public boolean takesNodes() {
            return this == NODES || this == NODES_FOR_GOOD;
        }
    }

    /** What holds of a few verbs. */
    public enum Trait {
        /** A process, or a part of it, stands still. */
        HANGS_PROCESS,
        /** It needs no process: it takes over a machine that is down, and starts it at its end. */
        TAKES_OVER,
        /** Its machines lose what they have not synced. */
        CUTS_POWER,
        /** It changes which machines have nodes of a cluster. */
        CHANGES_MEMBERS,
        /** Replicas are copied to other nodes because of it. */
        MOVES_REPLICAS,
        /** An operation that tries the cluster as a fault does, also when it is done once. */
        DISTURBS,
        /** It splits a range, or moves one of its roles. */
        MOVES_RANGES,
        /** The cluster refuses it unless its nodes and their versions allow it. */
        HAS_PRECONDITIONS,
        /** It names a node for some time, and ends no SQL server there. */
        ENDS_NO_SERVER,
        /** It names a node for some time, and leaves its process running. */
        KEEPS_PROCESS,
        /** It is there to change a version, which must differ from those before it. */
        SETS_VERSION,
        /** It adds a node to a cluster. */
        JOINS,
        /** It moves sessions and leases off its nodes, which need not end. */
        CLEARS_NODES,
        /** Its first key does not stand for the whole, as in {@code kill: n3}, though it could. */
        NO_SHORTHAND
    }

    /** How what a verb does goes on after it has begun. */
    public enum Course {
        /** It is over at once, and leaves nothing to end. */
        MOMENT,
        /** It is a statement, which is under way until it is answered. */
        STATEMENT,
        /** It is over when what it asks for has come about; if that never does, it was a moment. */
        REQUEST,
        /** It takes its time, and ends by itself. */
        WORKS,
        /** It is over at once, and what it leaves can be ended. */
        LEAVES,
        /**
         * It is over when it has struck once, or is ended; with {@code for} it goes on striking.
         */
        WAITS,
        /** It goes on until it is ended. */
        LASTS;

        /** Whether it has a beginning and an end, which a picture shows as a band. */
        public boolean isBand() {
            return this == WORKS || this == LASTS;
        }
    }

    /** What a verb does to the processes of its nodes. */
    public enum Effect {
        /** They go on. */
        NONE,
        /** They serve nobody, and stay up. */
        DRAINS,
        /** They serve nobody, and end. */
        DRAINS_AND_ENDS,
        /** They end. */
        ENDS,
        /** They stand still. */
        PAUSES,
        /** They go on after they stood still. */
        RESUMES,
        /** They end if they run, and come up again. */
        BOOTS,
        /** They drain, end and come up again with another binary. */
        REPLACES;

        /** Whether a new process runs afterwards. */
        public boolean starts() {
            return this == BOOTS || this == REPLACES;
        }

        /** Whether no process runs afterwards. */
        public boolean stops() {
            return this == ENDS || this == DRAINS_AND_ENDS;
        }
    }
}
