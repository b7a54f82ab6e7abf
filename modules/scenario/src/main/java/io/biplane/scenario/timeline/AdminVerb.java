package io.biplane.scenario.timeline;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.redact.UriCredentials;
import io.biplane.sql.parse.Secrets;

import java.util.List;
import java.util.Optional;

/** What an administrator does by SQL or by a call of the cluster. */
public sealed interface AdminVerb extends Verb {
    /** {@code finalize}: {@code SET CLUSTER SETTING version} in one virtual cluster. */
    record Finalize(String virtualCluster, ClusterVersion version, Optional<Refusal> refusal)
            implements AdminVerb {
        public static final VerbFacts FACTS =
                new VerbFacts("finalize", VerbFacts.Course.STATEMENT, false, VerbFacts.Effect.NONE);

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public List<List<Target>> sides() {
            return List.of();
        }

        @Override
        public String label(List<List<String>> names) {
            return name() + " " + virtualCluster + " " + version;
        }
    }

    /** {@code set_setting}: {@code SET CLUSTER SETTING} in one virtual cluster. */
    record SetSetting(
            String virtualCluster, String setting, String value, Optional<Refusal> refusal)
            implements AdminVerb {
        public static final VerbFacts FACTS = new VerbFacts(
                "set_setting", VerbFacts.Course.STATEMENT, false, VerbFacts.Effect.NONE);

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public List<List<Target>> sides() {
            return List.of();
        }

        @Override
        public String label(List<List<String>> names) {
            return "set " + setting + " = "
                    + (Secrets.isSecretSetting(setting) ? Secrets.MASK : value) + " in "
                    + virtualCluster;
        }
    }

    /**
     * {@code sql}: one statement of an administrator's own session.
     *
     * @param rows exact rows the statement has to give, as text, in order; empty: any
     */
    record Sql(
            String virtualCluster,
            String statement,
            Optional<List<List<String>>> rows,
            Optional<Refusal> refusal)
            implements AdminVerb {
        /** Pictures have room for so much beside the verb. */
        private static final int LABELLED_LENGTH_MAX = 60;

        public static final VerbFacts FACTS =
                new VerbFacts("sql", VerbFacts.Course.STATEMENT, false, VerbFacts.Effect.NONE);

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public List<List<Target>> sides() {
            return List.of();
        }

        @Override
        public String label(List<List<String>> names) {
            String line = Secrets.redact(statement).strip().replaceAll("\\s+", " ");
            boolean isLong = line.length() > LABELLED_LENGTH_MAX;
            return name() + " in " + virtualCluster + ": "
                    + (isLong ? line.substring(0, LABELLED_LENGTH_MAX) + "..." : line);
        }
    }

    /**
     * {@code decommission}: takes nodes out of the cluster for good.
     *
     * @param isOfWiped whether those are meant that the machines had before their disks were wiped
     * @param checks whether it is refused if their replicas have nowhere to go
     */
    record Decommission(
            List<Target> nodes, boolean isOfWiped, Checks checks, Optional<Refusal> refusal)
            implements AdminVerb {
        /** As {@code --checks} of the modelled command. */
        public enum Checks {
            ENABLED,
            SKIP
        }

        public static final VerbFacts FACTS =
                new VerbFacts("decommission", VerbFacts.Course.WORKS, false, VerbFacts.Effect.NONE);

        public Decommission {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public List<List<Target>> sides() {
            return List.of(nodes);
        }

        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + (isOfWiped ? " as before its wipe" : "");
        }
    }

    /** {@code transfer_lease}: asks the leaseholder to hand its lease over. */
    record TransferLease(RangeRef range, Target to) implements AdminVerb {
        public static final VerbFacts FACTS = new VerbFacts(
                "transfer_lease", VerbFacts.Course.REQUEST, false, VerbFacts.Effect.NONE);

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public List<List<Target>> sides() {
            return List.of(List.of(to));
        }

        @Override
        public String label(List<List<String>> names) {
            return name() + " " + range + " to " + names.get(0).get(0);
        }
    }

    /**
     * {@code transfer_leadership}: asks the Raft leader to hand its leadership over; the lease
     * stays where it is.
     */
    record TransferLeadership(RangeRef range, Target to) implements AdminVerb {
        public static final VerbFacts FACTS = new VerbFacts(
                "transfer_leadership", VerbFacts.Course.REQUEST, false, VerbFacts.Effect.NONE);

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public List<List<Target>> sides() {
            return List.of(List.of(to));
        }

        @Override
        public String label(List<List<String>> names) {
            return name() + " " + range + " to " + names.get(0).get(0);
        }
    }

    /**
     * {@code split}: {@code ALTER TABLE … SPLIT AT}.
     *
     * @param key a value of the table's first key column; empty for an integer chosen at random
     */
    record Split(String virtualCluster, String table, Optional<String> key) implements AdminVerb {
        public static final VerbFacts FACTS =
                new VerbFacts("split", VerbFacts.Course.STATEMENT, false, VerbFacts.Effect.NONE);

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public List<List<Target>> sides() {
            return List.of();
        }

        @Override
        public String label(List<List<String>> names) {
            return name() + " " + virtualCluster + "." + table
                    + key.map(value -> " at " + value).orElse("");
        }
    }

    /**
     * {@code backup}: {@code BACKUP INTO}, of a whole virtual cluster.
     *
     * @param ageNanos how far before the statement the backup's time lies
     * @param isJustBeforeWrite whether that time moves back to just before the newest write
     */
    record Backup(
            String virtualCluster,
            String collection,
            boolean isIncremental,
            boolean hasRevisionHistory,
            long ageNanos,
            boolean isJustBeforeWrite,
            Optional<Refusal> refusal)
            implements AdminVerb {
        public static final VerbFacts FACTS =
                new VerbFacts("backup", VerbFacts.Course.STATEMENT, false, VerbFacts.Effect.NONE);

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public List<List<Target>> sides() {
            return List.of();
        }

        @Override
        public String label(List<List<String>> names) {
            return name() + " " + virtualCluster + (isIncremental ? " into latest in " : " into ")
                    + UriCredentials.redact(collection);
        }
    }

    /**
     * {@code restore}: {@code RESTORE FROM LATEST IN}, into an empty virtual cluster.
     *
     * @param loads whose clients move there afterwards
     * @param dnsTtlNanos of the name that the clients connect to; empty if they move at once
     */
    record Restore(
            String virtualCluster,
            String collection,
            List<String> loads,
            Optional<Long> dnsTtlNanos,
            Optional<Refusal> refusal)
            implements AdminVerb {
        public static final VerbFacts FACTS =
                new VerbFacts("restore", VerbFacts.Course.STATEMENT, false, VerbFacts.Effect.NONE);

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public List<List<Target>> sides() {
            return List.of();
        }

        @Override
        public String label(List<List<String>> names) {
            return name() + " " + virtualCluster + " from " + UriCredentials.redact(collection);
        }
    }
}
