package io.biplane.cli.shrink;

import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.runner.cone.SpaceTime;
import io.biplane.testbed.runner.cone.SpaceTime.Arrow;
import io.biplane.testbed.runner.cone.SpaceTime.Mark;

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
 * Puts a causal cone into words: its changes of state, its operations, and of its messages those
 * that elect a leader or bring a snapshot. What has no words here is told as the trace has it.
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
                    "$1 connects to $2 anew"),
            Wording.of("(\\S+) clock.unreliable reason=(.*)", "$1 finds its clock unreliable: $2"));

    /** Messages of Raft, each behind its range's name; {@code %s} stands for who gets it. */
    private static final List<Wording> MESSAGES = List.of(
            Wording.of(
                    "(\\S+) VoteRequest.*? term=(\\d+).*", "asks %s to elect it in term $2 of $1"),
            Wording.of(
                    "(\\S+) VoteReply.*? term=(\\d+), granted=true.*",
                    "votes for %s in term $2 of $1"),
            Wording.of("(\\S+) TimeoutNow.*", "tells %s to stand for election in $1"),
            Wording.of("(\\S+) InstallSnapshot.*", "offers %s a snapshot of $1"));

    /** Characters of an operation's value that are told. Our choice: the rest of a line. */
    private static final int VALUE_LENGTH_MAX = 60;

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

    /** All of a cone but its steps and its violation, in no order. */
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
            } else if (mark.kind() == SpaceTime.Kind.OPERATION) {
                all.add(new Sentence(mark.atNanos(), mark.lane() + "'s " + mark.label()));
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

    /** How an operation ended, by the event of its completion. */
    static Sentence operation(HistoryEvent ended) {
        String value = String.valueOf(ended.value());
        String shown = value.length() > VALUE_LENGTH_MAX
                ? value.substring(0, VALUE_LENGTH_MAX) + "..."
                : value;
        String how = switch (ended.type()) {
            case INVOKE, OK -> "is done";
            case FAIL -> "fails: " + ended.error();
            case INFO -> "ends with an unknown outcome: " + ended.error();
        };
        return new Sentence(
                ended.atNanos(),
                "process " + ended.process() + ": " + ended.f() + " " + shown + " " + how);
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
