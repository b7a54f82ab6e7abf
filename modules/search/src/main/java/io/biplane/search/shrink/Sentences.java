package io.biplane.search.shrink;

import io.biplane.runner.cone.SpaceTime;
import io.biplane.runner.cone.SpaceTime.Arrow;
import io.biplane.runner.cone.SpaceTime.Mark;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Puts a causal cone into words: its changes of state, and of its messages those that elect a
 * leader or bring a snapshot. What has no words here is told as the trace has it.
 */
final class Sentences {
    /** Labels of steps. */
    private static final List<Wording> STEPS = List.of(
            Wording.of("partition (\\S+) \\| (\\S+)", "$1 is cut from $2"),
            Wording.of("one_way (\\S+) > (\\S+)", "what $1 sends to $2 is lost"),
            Wording.of("isolate ([^ ,]+)", "$1 is cut from everybody"),
            Wording.of("kill ([^ ,]+)", "$1 is killed"),
            Wording.of("power_off ([^ ,]+)", "$1 loses its power"),
            Wording.of("pause ([^ ,]+)", "$1 stands still"),
            Wording.of("disk_stall ([^ ,]+)", "the disk of $1 stalls"));

    /** Changes of state, each behind the name of its machine; docs/state-changes.md has them. */
    private static final List<Wording> CHANGES = List.of(
            Wording.of("(\\S+) raft.leader range=(\\S+) term=(\\d+)", "$1 leads $2 in term $3"),
            Wording.of("(\\S+) raft.stepdown range=(\\S+) .*", "$1 leads $2 no more"),
            Wording.of(
                    "(\\S+) lease.acquired range=(\\S+) seq=(\\d+) kind=(\\S+) .*",
                    "$1 gets lease $3 of $2, of kind $4"),
            Wording.of("(\\S+) lease.expired range=(\\S+)", "$1 finds the lease of $2 run out"),
            Wording.of(
                    "(\\S+) lease.transferred range=(\\S+) to=(\\S+)",
                    "$1 hands its lease of $2 to $3"),
            Wording.of(
                    "(\\S+) liveness.epoch_bumped node=(\\S+) epoch=(\\d+)",
                    "$1 raises the epoch of $2 to $3"),
            Wording.of(
                    "(\\S+) range.split range=(\\S+) right=(\\S+) at=(.*)",
                    "$1 splits $3 off $2 at $4"),
            Wording.of(
                    "(\\S+) job.started scope=(\\S+) job=(\\S+) type=(.*) node=\\S+",
                    "$1 starts $4 job $3 of $2"),
            Wording.of(
                    "(\\S+) job.adopted scope=(\\S+) job=(\\S+) type=(.*) from=(\\S+)",
                    "$1 adopts $4 job $3 of $2 from $5"),
            Wording.of(
                    "(\\S+) job.status scope=(\\S+) job=(\\S+) type=(.*) status=(\\S+)",
                    "$1 marks $4 job $3 of $2 as $5"),
            Wording.of(
                    "(\\S+) job.checkpoint_refused scope=(\\S+) job=(\\S+) type=(.*)",
                    "$1 has lost its claim on $4 job $3 of $2"),
            Wording.of(
                    "(\\S+) replication.failover_started tenant_id=(\\S+) job=(\\S+) failover_time=(.*)",
                    "$1 starts the failover of virtual cluster $2 to $4"),
            Wording.of(
                    "(\\S+) replication.failback_started tenant_id=(\\S+) job=(\\S+) divergence_time=(.*)",
                    "$1 starts to revert virtual cluster $2 to $4 for a failback"),
            Wording.of(
                    "(\\S+) replication.replicated tenant_id=(\\S+) job=(\\S+) replicated_time=(.*)",
                    "$1 has replicated virtual cluster $2 up to $4"),
            Wording.of(
                    "(\\S+) replication.reader_starting tenant_id=(\\S+) standby_id=(\\S+)",
                    "$1 starts virtual cluster $2 as a reader of virtual cluster $3"),
            Wording.of(
                    "(\\S+) replication.status tenant_id=(\\S+) job=(\\S+) status=(.*)",
                    "$1 records the stream into virtual cluster $2 as $4"),
            Wording.of(
                    "(\\S+) range.replicas range=(\\S+) replicas=(.*)",
                    "$1 sees $2 with the replicas $3"),
            Wording.of(
                    "(\\S+) range.snapshot range=(\\S+) to=(\\S+) .*",
                    "$1 sends a snapshot of $2 to $3"),
            Wording.of(
                    "\\S+ session.moved client=(\\S+) from=(\\S+) to=(\\S+)",
                    "$1 leaves $2 and connects to $3"),
            Wording.of(
                    "\\S+ client.reconnected client=(\\S+) from=\\S+ to=(\\S+)",
                    "$1 reconnects to $2"),
            Wording.of("(\\S+) clock.unreliable reason=(.*)", "$1 finds its clock unreliable: $2"),
            Wording.of(
                    "(\\S+) breaker.tripped range=(\\S+) node=(\\S+)",
                    "$1 stops waiting for the replica of $2 on $3"),
            Wording.of(
                    "(\\S+) clock.ended_process node=\\S+ reason=(.*)",
                    "$1 ends itself over its clock: $2"),
            Wording.of(
                    "(\\S+) clock.jumped_back by=(\\S+)",
                    "$1 finds that its clock has jumped back by $2"),
            Wording.of(
                    "(\\S+) clock.refused door=\\S+ from=(\\S+) ahead=(\\S+) .*",
                    "$1 refuses a timestamp of $2 that is $3 ahead"),
            Wording.of(
                    "(\\S+) clock.waiting until_bound=\\S+ left=(\\S+)",
                    "$1 waits $2 for its clock before it starts"),
            Wording.of(
                    "(\\S+) cluster.refused reason=(.*)",
                    "$1 ends, as most nodes do not listen to it: $2"),
            Wording.of(
                    "(\\S+) connection.refused by=(\\S+) reason=(.*)",
                    "$2 does not listen to $1: $3"),
            Wording.of(
                    "(\\S+) descriptor_lease.awaited tenant=(\\S+) holder=(\\S+)",
                    "a schema change of $2 on $1 waits for $3"),
            Wording.of(
                    "(\\S+) descriptor_lease.ended tenant=(\\S+) holder=(\\S+) .*",
                    "a schema change of $2 on $1 waits for $3 no more"),
            Wording.of(
                    "(\\S+) disk.ended_process node=\\S+ reason=(.*)",
                    "$1 ends itself over its disk: $2"),
            Wording.of("\\S+ drain.done node=(\\S+)", "$1 is drained"),
            Wording.of(
                    "\\S+ drain.phase node=(\\S+) tenant= phase=(\\S+)",
                    "the drain of $1 comes to its phase '$2'"),
            Wording.of(
                    "\\S+ drain.phase node=(\\S+) tenant=(\\S+) phase=(\\S+)",
                    "the drain of $2 on $1 comes to its phase '$3'"),
            Wording.of(
                    "\\S+ drain.remaining node=(\\S+) count=(\\d+)",
                    "the drain of $1 has $2 left to move"),
            Wording.of(
                    "(\\S+) flow.cut tenant=(\\S+) gateway=(\\S+)",
                    "$1 cuts off its part of a query of $2 from $3"),
            Wording.of(
                    "(\\S+) flow.refused tenant=(\\S+) gateway=(\\S+)",
                    "$1 refuses its part of a query of $2 from $3"),
            Wording.of(
                    "(\\S+) flow.rerun tenant=(\\S+) code=(\\S+)",
                    "$1 runs a query of $2 again by itself, after $3"),
            Wording.of(
                    "\\S+ lb.backend tenant=(\\S+) node=(\\S+) up=true",
                    "the load balancer sends clients of $1 to $2"),
            Wording.of(
                    "\\S+ lb.backend tenant=(\\S+) node=(\\S+) up=false",
                    "the load balancer sends no clients of $1 to $2"),
            Wording.of("(\\S+) liveness.heartbeat_failed", "a liveness heartbeat of $1 fails"),
            Wording.of(
                    "(\\S+) liveness.support_kept peer=(\\S+) left=(\\S+)",
                    "$1 keeps supporting $2 for $3"),
            Wording.of("(\\S+) node.booted version=(\\S+)", "$1 has booted with version $2"),
            Wording.of("(\\S+) node.disk_refused reason=(.*)", "$1 refuses its disk: $2"),
            Wording.of("(\\S+) node.joined node=(\\S+) .*", "$1 joins the cluster as node $2"),
            Wording.of("(\\S+) node.moved node=(\\S+) from=(\\S+)", "$2 has moved from $3 to $1"),
            Wording.of("(\\S+) node.state node=(\\S+) state=(\\S+)", "$1 takes $2 for $3"),
            Wording.of(
                    "(\\S+) range.garbage_collected range=(\\S+) .*",
                    "$1 collects old versions of $2"),
            Wording.of(
                    "(\\S+) txn.deadlocked txn=(\\S+) waited_for=(\\S+)",
                    "$1 aborts $2, which was in a deadlock with $3"),
            Wording.of("(\\S+) txn.pushed txn=(\\S+) .*", "$1 aborts $2 after a push"),
            Wording.of(
                    "(\\S+) txn.recovered txn=(\\S+) range=\\S+ outcome=(\\S+)",
                    "$1 recovers $2 as $3"),
            Wording.of(
                    "(\\S+) range.snapshot_delivered range=(\\S+) to=(\\S+)",
                    "the snapshot of $2 from $1 has reached $3"),
            Wording.of(
                    "(\\S+) range.snapshot_failed range=(\\S+) to=(\\S+) reason=(.*)",
                    "the snapshot of $2 from $1 to $3 fails: $4"),
            Wording.of(
                    "(\\S+) range.transfer_refused range=(\\S+) to=(\\S+) reason=(.*)",
                    "$1 does not hand its lease of $2 to $3: $4"),
            Wording.of(
                    "(\\S+) statistics.flushed tenant=(\\S+) .*", "$1 writes the statistics of $2"),
            Wording.of(
                    "\\S+ tenant.crashed tenant=\\S+ name=(\\S+) node=(\\S+)",
                    "the SQL server of $1 on $2 crashes"),
            Wording.of(
                    "\\S+ tenant.started tenant=\\S+ name=(\\S+) node=(\\S+)",
                    "the SQL server of $1 on $2 has started"),
            Wording.of(
                    "\\S+ tenant.stopped tenant=\\S+ name=(\\S+) node=(\\S+)",
                    "the SQL server of $1 on $2 has stopped"),
            Wording.of(
                    "(\\S+) version.finalized scope=(\\S+) version=(\\S+)",
                    "$1 finalizes version $3 of $2"),
            Wording.of(
                    "(\\S+) version.refused scope=(\\S+) reason=(.*)",
                    "$1 refuses the version of $2: $3"),
            Wording.of(
                    "\\S+ wall.refused tenant=(\\S+) against=(\\S+) batches=(\\d+)",
                    "$3 batches of $1 for the keys of $2 are refused"));

    /** Messages of Raft, each behind its range's name; {@code %s} stands for who gets it. */
    private static final List<Wording> MESSAGES = List.of(
            Wording.of(
                    "(\\S+) VoteRequest.*? term=(\\d+).*", "asks %s to elect it in term $2 of $1"),
            Wording.of(
                    "(\\S+) VoteReply.*? term=(\\d+), granted=true.*",
                    "votes for %s in term $2 of $1"),
            Wording.of("(\\S+) TimeoutNow.*", "asks %s to start an election in $1"),
            Wording.of("(\\S+) InstallSnapshot.*", "offers %s a snapshot of $1"));

    /** An item of an envelope: the id of its range, and its message of Raft. */
    private static final Pattern ITEM =
            Pattern.compile("range=(r\\d+), [^)]*?message=RaftMessage\\.([^)]*)");

    /**
     * Something that happened.
     *
     * @param atNanos since the run's zero
     */
    record Sentence(long atNanos, String text) {
        String line() {
            return String.format(Locale.ROOT, "%9.3fs  %s", atNanos / 1e9, text);
        }
    }

    /** Words for the texts that fit a pattern, with its groups in them. */
    private record Wording(Pattern pattern, String words) {
        static Wording of(String pattern, String words) {
            return new Wording(Pattern.compile(pattern), words);
        }
    }

    /** What one machine says to several at the same moment. */
    private record Said(long atNanos, String from, String words) {}

    private Sentences() {}

    /** All of a cone but its steps, its operations and its violation, in no order. */
    static List<Sentence> of(SpaceTime cone) {
        Map<Said, List<SpaceTime.Way>> messages = new LinkedHashMap<>();
        for (Arrow arrow : cone.arrows()) {
            for (String words : words(arrow)) {
                Said said = new Said(arrow.way().sentAtNanos(), arrow.way().from(), words);
                messages.computeIfAbsent(said, first -> new ArrayList<>()).add(arrow.way());
            }
        }
        List<Sentence> all = new ArrayList<>();
        messages.forEach((said, ways) -> all.add(message(said, ways)));
        for (Mark mark : cone.marks()) {
            if (mark.kind() == SpaceTime.Kind.CHANGE) {
                all.add(new Sentence(mark.atNanos(), change(mark.lane(), mark.text())));
            }
        }
        return all;
    }

    /** What an envelope says of its first range, which its label ends with. */
    private static List<String> words(Arrow arrow) {
        String range = arrow.label().substring(arrow.label().lastIndexOf(' ') + 1);
        List<MatchResult> items = ITEM.matcher(arrow.text()).results().toList();
        return items.stream()
                .filter(item -> item.group(1).equals(items.get(0).group(1)))
                .flatMap(item -> worded(MESSAGES, range + " " + item.group(2)).stream())
                .distinct()
                .toList();
    }

    private static Sentence message(Said said, List<SpaceTime.Way> ways) {
        String to = ways.stream().map(SpaceTime.Way::to).collect(Collectors.joining(","));
        String lost = ways.stream()
                .filter(SpaceTime.Way::isLost)
                .map(SpaceTime.Way::to)
                .collect(Collectors.joining(","));
        return new Sentence(
                said.atNanos(),
                said.from() + " " + said.words().replace("%s", to)
                        + (lost.isEmpty() ? "" : "; that does not reach " + lost));
    }

    /** What a step did, by its label. */
    static String step(String label) {
        return worded(STEPS, label).orElse(label);
    }

    /** A change of state, by its kind and its fields. */
    static String change(String host, String text) {
        return worded(CHANGES, host + " " + text).orElse(host + " " + text);
    }

    private static Optional<String> worded(List<Wording> table, String text) {
        for (Wording wording : table) {
            Matcher fit = wording.pattern().matcher(text);
            if (fit.matches()) {
                StringBuilder words = new StringBuilder();
                fit.appendReplacement(words, wording.words());
                return Optional.of(words.toString());
            }
        }
        return Optional.empty();
    }
}
