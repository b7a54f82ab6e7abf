package io.biplane.runner.cone;

import io.biplane.runner.cone.CauseLog.Change;
import io.biplane.runner.cone.CauseLog.Ended;
import io.biplane.testbed.detail.RawSample;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds in a run what somebody wants to follow. */
public final class Questions {
    /** Operations of a client that are drawn. Our choice: each takes some ten messages. */
    private static final int OPERATIONS_MAX = 3;
    /** Changes of a range that are drawn with what led to them. Our choice. */
    private static final int CHANGES_MAX = 12;

    private static final int NAMES_MAX = 20;

    private final CauseLog log;

    /** Questions to a run that is over. */
    public Questions(CauseLog log) {
        this.log = log;
    }

    /** Nothing of that name was in the run; the message says what was. */
    public static final class NothingToFollow extends Exception {
        private static final long serialVersionUID = 1L;

        NothingToFollow(String message) {
            super(message);
        }
    }

    /** What is to be drawn. */
    public Cone of(Follow follow) throws NothingToFollow {
        return new Cone(
                log,
                switch (follow.subject()) {
                    case OP -> operation(follow);
                    case TXN -> transaction(follow);
                    case CLIENT -> client(follow);
                    case RANGE -> range(follow);
                });
    }

    private Ends operation(Follow follow) throws NothingToFollow {
        return ofOne(
                follow,
                each -> IntStream.of(each.operation().line(), each.operation().endedLine())
                        .anyMatch(line -> String.valueOf(line).equals(follow.name())),
                "line " + follow.name() + " of history.jsonl is of no operation that ended");
    }

    private Ends transaction(Follow follow) throws NothingToFollow {
        return ofOne(
                follow,
                each -> each.operation().transactions().stream()
                        .anyMatch(id -> id.toString().equals(follow.name())),
                "no client's operation sent a transaction " + follow.name()
                        + "; 'biplane replay RUN-DIR --step' shows their names, as txn-2.1.67");
    }

    private Ends ofOne(Follow follow, Predicate<Ended> wanted, String otherwise)
            throws NothingToFollow {
        // A request that hangs is still its client's when that has gone on to later operations.
        Set<String> clients = new TreeSet<>();
        List<Ended> all = new ArrayList<>();
        for (Ended each : log.operations()) {
            if (each.wasSent()
                    && wanted.test(each)
                    && clients.add(each.operation().client())) {
                all.add(each);
            }
        }
        if (all.size() > 1) {
            // Each cluster numbers its transactions for itself.
            throw new NothingToFollow(follow.name() + " is in several clusters; follow one of "
                    + all.stream()
                            .map(each -> "op=" + each.operation().line() + " (" + words(each) + ")")
                            .collect(Collectors.joining(", ")));
        }
        Ended one = all.stream().findFirst().orElseThrow(() -> new NothingToFollow(otherwise));
        String title = follow + ": " + words(one);
        return new Ends(title, "", one.untilNanos(), List.of(one), List.of(), new TreeSet<>());
    }

    /** Such as {@code a write of kv-3}, with how it ended. */
    static String words(Ended one) {
        RawSample sample = one.operation().sample();
        String ending = switch (sample.ending()) {
            case OK -> "";
            case FAIL -> ", which failed";
            case INFO ->
                one.wasSent() ? ", whose outcome it does not know" : ", which was never sent";
        };
        return "a " + sample.operation() + " of " + one.operation().client() + ending;
    }

    private Ends client(Follow follow) throws NothingToFollow {
        List<Ended> all = log.operations().stream()
                .filter(each -> each.operation().client().equals(follow.name()))
                .toList();
        if (all.isEmpty()) {
            throw new NothingToFollow("there is no client " + follow.name() + " with operations; "
                    + "the run had "
                    + some(log.operations().stream()
                            .map(each -> each.operation().client())
                            .collect(Collectors.toCollection(TreeSet::new))));
        }
        return worst(follow, "", all);
    }

    /** Of many operations those that failed or took longest. */
    private static Ends worst(Follow follow, String before, List<Ended> all) {
        List<Ended> worst = all.stream()
                .sorted(Comparator.comparing((Ended each) ->
                                each.operation().sample().ending() == RawSample.Ending.OK)
                        .thenComparing(Comparator.comparingLong((Ended each) ->
                                        each.operation().sample().responseNanos())
                                .reversed()))
                .limit(OPERATIONS_MAX)
                .sorted(Comparator.comparingLong(Ended::fromNanos))
                .toList();
        String title = follow + ": " + before
                + (worst.size() == all.size()
                        ? "all its operations"
                        : worst.size() + " of its " + all.size()
                                + " operations, those that failed or took longest");
        long until = worst.stream().mapToLong(Ended::untilNanos).max().orElse(0);
        return new Ends(title, "", until, worst, List.of(), new TreeSet<>());
    }

    private Ends range(Follow follow) throws NothingToFollow {
        Set<String> ids = log.rangeNames().entrySet().stream()
                .filter(named -> named.getKey().equals(follow.name())
                        || (named.getValue() + "/").startsWith(follow.name() + "/"))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
        if (ids.isEmpty()) {
            throw new NothingToFollow("no range " + follow.name()
                    + " changed hands or was waited for by a client; these were: "
                    + some(new TreeSet<>(log.rangeNames().values())));
        }
        List<Change> all = changesOf(ids);
        if (all.isEmpty()) {
            return worst(
                    follow,
                    "it was led and served by one node; ",
                    log.operations().stream()
                            .filter(each ->
                                    each.operation().ranges().stream().anyMatch(ids::contains))
                            .toList());
        }
        List<Change> shown = all.subList(Math.max(0, all.size() - CHANGES_MAX), all.size());
        String title = follow + ": "
                + (shown.size() == all.size()
                        ? "who led and served it"
                        : "the last " + shown.size() + " of " + all.size() + " changes");
        return new Ends(
                title,
                "",
                shown.get(shown.size() - 1).atNanos(),
                List.of(),
                shown.stream().map(Change::cause).toList(),
                ids);
    }

    /** Changes of state of some ranges, in order of time. */
    List<Change> changesOf(Set<String> ids) {
        List<Change> found = new ArrayList<>();
        for (Change change : log.changes()) {
            if (change.range().filter(ids::contains).isPresent()) {
                found.add(change);
            }
        }
        return found;
    }

    private static String some(Set<String> names) {
        return names.isEmpty()
                ? "none"
                : names.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
                        + (names.size() > NAMES_MAX
                                ? " and " + (names.size() - NAMES_MAX) + " more"
                                : "");
    }
}
