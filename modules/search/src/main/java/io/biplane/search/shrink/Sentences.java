package io.biplane.search.shrink;

import io.biplane.explain.event.EventSentence;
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
        return EventSentence.of(text.split(" ", 2)[0])
                .map(sentence ->
                        sentence.detailed(name -> name.equals("host") ? host : field(name, text)))
                .orElse(host + " " + text);
    }

    /** A reason or a key is the last field, and may contain anything. */
    private static String field(String name, String text) {
        String end = name.equals("reason") || name.equals("at") ? "$" : "(?= [a-z_]+=|$)";
        Matcher field =
                Pattern.compile(" " + name + "=(.*?)" + end, Pattern.DOTALL).matcher(text);
        return field.find() ? field.group(1) : "";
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
