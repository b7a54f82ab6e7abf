package io.biplane.sql.ast;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * A statement on running sessions or on nodes. SHOW SESSIONS and SHOW STATEMENTS are no such
 * statements: the parser turns them into queries of {@code crdb_internal}, as CockroachDB does.
 */
@NullMarked
public sealed interface StatusStatement extends Statement {
    /** The command tag. */
    String tag();

    /** What {@link Cancel} ends. */
    enum Work {
        QUERIES("query"),
        SESSIONS("session");

        private final String noun;

        Work(String noun) {
            this.noun = noun;
        }

        public String noun() {
            return noun;
        }
    }

    /**
     * {@code CANCEL QUERY | QUERIES | SESSION | SESSIONS [IF EXISTS]}.
     *
     * @param ids returns one string column
     */
    record Cancel(Work work, boolean isIfExists, Statement.Select ids) implements StatusStatement {
        @Override
        public String tag() {
            return "CANCEL " + work;
        }
    }

    /** One step of {@code biplane node}. None of them waits for replicas or leases to move. */
    enum NodeAction {
        /** Starts a drain unless one is under way, and returns its progress. */
        DRAIN,
        /** Returns the nodes with replicas that have nowhere to go. */
        CHECK_DECOMMISSION,
        START_DECOMMISSION,
        END_DECOMMISSION,
        RECOMMISSION;

        public String words() {
            return name().replace('_', ' ');
        }
    }

    /**
     * {@code ALTER NODE id, … action}. CockroachDB has admin RPCs for this; a demo has only its SQL
     * ports.
     */
    record AlterNodes(List<Integer> nodes, NodeAction action) implements StatusStatement {
        public AlterNodes {
            nodes = List.copyOf(nodes);
        }

        @Override
        public String tag() {
            return action.words();
        }
    }
}
