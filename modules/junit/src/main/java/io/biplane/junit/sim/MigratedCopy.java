package io.biplane.junit.sim;

import io.biplane.junit.instance.TestBody;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.TenantCopy;
import io.biplane.testbed.strike.StrikeRules;

import org.jspecify.annotations.NullMarked;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The migrated stores from which the runs of a test class start. They come from runs with fixed
 * seeds, so a seed gets the same ones in a search and in a replay.
 *
 * <p>The first run finds out whether the application has migrations. If it has none, that run goes
 * on. Otherwise it ends before the test, having set the static fields that would shift the random
 * values of the fixed runs.
 */
@NullMarked
public final class MigratedCopy {
    /** Our choice: far from the seeds that tests run, and odd, so without thread priorities. */
    private static final long FIXED_SEED = 1_000_000_007;

    private volatile boolean isDecided;
    private volatile Optional<Stores> stores = Optional.empty();

    /** @param areCopied for each of the first steps, whether the copy stands for it */
    record Stores(TenantCopy copy, List<Boolean> areCopied) {
        /** Without the tools' history tables, which have times in every run. */
        List<List<String>> data() {
            return copy.rowsOf(table -> !StrikeRules.isOfMigrationTool(table));
        }
    }

    /** Ends a run that was needed only until its application had started. */
    static final class Started extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** Runs the whole test, with claims that count for nothing. */
    public interface FixedRun {
        void run(long seed, TestBody.Phases phases, Migrations migrations);
    }

    /** @param isPossible false if every run migrates by itself */
    public MigratedCopy(boolean isPossible) {
        isDecided = !isPossible;
    }

    /** Does a run, and before it whatever the copy needs. The run may be begun twice. */
    public <T> T run(Function<Migrations, T> run, FixedRun fixed) {
        if (!isDecided) {
            Probe probe = new Probe();
            T result = run.apply(probe);
            if (probe.tables.isEmpty()) {
                return result;
            }
            // Each start may choose another name for its database or schema.
            stores = make(fixed)
                    .filter(one -> probe.tables.containsAll(one.copy().names()));
            isDecided = true;
        }
        return run.apply(stores.<Migrations>map(Use::new).orElse(Migrations.ALL));
    }

    /** Data from the clock or from random values is not copied, since it differs among seeds. */
    private static Optional<Stores> make(FixedRun fixed) {
        return record(fixed, FIXED_SEED, false)
                .flatMap(first -> first.data().isEmpty()
                        ? Optional.of(first)
                        : record(fixed, FIXED_SEED + 2, true)
                                .filter(second -> second.data().equals(first.data())));
    }

    private static Optional<Stores> record(FixedRun fixed, long seed, boolean hasOtherClocks) {
        MigrationRecorder recorder = new MigrationRecorder(hasOtherClocks);
        fixed.run(seed, recorder, recorder);
        return recorder.result();
    }

    /** It changes nothing in a run without migrations. */
    private final class Probe implements Migrations {
        private long commitCount;
        private boolean hasWritten;

        /** Those of the started application; empty unless the probe has ended the run. */
        private List<QualifiedName> tables = List.of();

        @Override
        public boolean begin(boolean runsAtEachStart) {
            commitCount = MigrationRecorder.application().taps().commitCount();
            return true;
        }

        @Override
        public void end() {
            hasWritten |= MigrationRecorder.application().taps().commitCount() > commitCount;
        }

        @Override
        public void started() {
            if (hasWritten) {
                tables = TenantCopy.namesIn(MigrationRecorder.cluster());
            }
            if (!tables.isEmpty()) {
                throw new Started();
            }
            isDecided = true;
        }
    }

    private record Use(TenantCopy copy, Iterator<Boolean> areCopied) implements Migrations {
        Use(Stores stores) {
            this(stores.copy(), stores.areCopied().iterator());
        }

        @Override
        public void beforeBoot(SimCluster cluster) {
            cluster.startFrom(copy);
        }

        @Override
        public boolean begin(boolean runsAtEachStart) {
            return !(areCopied.hasNext() && areCopied.next());
        }
    }
}
