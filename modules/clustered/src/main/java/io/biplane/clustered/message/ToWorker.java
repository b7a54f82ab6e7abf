package io.biplane.clustered.message;

import io.biplane.scenario.model.Lineage;

import java.util.List;

/** What a worker hears. */
public interface ToWorker {
    /** What the coordinator of a swarm tells it. */
    sealed interface Sent extends ToWorker, SwarmMessage {}

    /** It cannot take part. */
    record Refused(String reason) implements Sent {}

    /**
     * What there is to do.
     *
     * @param id the same for the same files, flags, seeds and build; a coordinator that was
     *     restarted has it again
     * @param flags that go over the files, as they are typed
     * @param seedBudgetNanos real time for one run
     */
    record Order(String id, List<File> files, List<String> flags, long seedBudgetNanos)
            implements Sent {
        public Order {
            files = List.copyOf(files);
            flags = List.copyOf(flags);
        }
    }

    /**
     * A scenario file.
     *
     * @param path as the user of the swarm gave it
     * @param flags that apply to this file alone, such as the value of a sweep
     */
    record File(String path, String text, List<String> flags) {
        public File {
            flags = List.copyOf(flags);
        }

        /** Identifies the file in results. */
        public String name() {
            return flags.isEmpty() ? path : path + " " + String.join(" ", flags);
        }
    }

    /** Runs to make, in this order. */
    record Lease(String order, List<Job> jobs) implements Sent {
        public Lease {
            jobs = List.copyOf(jobs);
        }
    }

    /**
     * A run to make.
     *
     * @param number among the runs of the swarm
     * @param file index among the files of its order
     * @param drawsOf what it has of other seeds
     */
    record Job(int number, int file, long seed, Lineage drawsOf) {}

    /** The result of a run has arrived; its worker may forget it. */
    record Kept(String order, int job) implements Sent {}

    /** The swarm is over. Results are taken until the worker has gone, for a few seconds. */
    record Over(String order) implements Sent {}
}
