package io.biplane.gateway.http;

import io.biplane.gateway.console.ConsoleOutput;
import io.biplane.gateway.watch.FaultLog;
import io.biplane.gateway.watch.Probes;
import io.biplane.gateway.watch.SessionWatch;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.result.FaultWindow;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The last events and console answers of a session. Routine events are kept apart, so that they do
 * not displace the others. Written by the simulation's thread, read by any.
 */
@NullMarked
final class Events {
    /** Of each kind. */
    private static final int KEPT = 1_000;

    /** A page gets at most so many events at a time. */
    private static final int SHOWN = 100;

    /** Within this, the same sentence is routine: every node reports some changes. */
    private static final long REPEAT_NANOS = 2_000_000_000L;

    private final int epoch;
    private final ArrayDeque<Entry> notable = new ArrayDeque<>();
    private final ArrayDeque<Entry> routine = new ArrayDeque<>();
    private final ArrayDeque<Answer> answers = new ArrayDeque<>();

    /** By the full name of a virtual cluster: the last one that was started under it. */
    private final Map<String, Owner> owners = new TreeMap<>();

    private long lastNumber;
    private String lastSentence = "";
    private long lastAtNanos;

    /** @param text is written when a page asks; most routine events leave before */
    private record Entry(
            long number,
            long atNanos,
            String kind,
            Predicate<View> audience,
            Supplier<String> text) {}

    /** @param after events up to this number belong to earlier owners of the name */
    private record Owner(long id, long after) {}

    /**
     * An event for a page.
     *
     * @param kind {@code fault}, {@code healed}, {@code failing}, {@code working}, {@code change}
     *     or {@code routine}
     */
    record Event(long number, double time, String kind, String text) {}

    /** @param line number of the line that it answers; 0 for news */
    record Answer(long number, long line, String text, boolean error) {}

    /** @param last the number to ask after next time */
    record Batch(int epoch, long last, List<Event> events, List<Answer> answers) {}

    /** @param epoch rises when the session is replaced */
    Events(int epoch) {
        this.epoch = epoch;
    }

    int epoch() {
        return epoch;
    }

    void follow(SessionWatch watch) {
        NodeStarts starts = new NodeStarts();
        watch.run().simulation().trace().onStateChange(event -> {
            if (event instanceof TraceEvent.StateChanged changed
                    && changed.change() instanceof SqlServerChange.TenantStarted started) {
                own(
                        SimClusters.beside(event.host(), started.name()),
                        started.tenant().value());
            }
            List<TraceEvent> due = starts.due(event);
            if (watch.run().hasStarted()) {
                due.forEach(
                        one -> add(one, TenantNames.of(one, watch.clusters()), watch.nowNanos()));
            }
        });
        watch.faults().onChange(window -> add(window, watch.nowNanos()));
        watch.probes().onChange(this::add);
    }

    private synchronized void own(String name, long id) {
        Owner before = owners.get(name);
        if (before == null || before.id() != id) {
            owners.put(name, new Owner(id, before == null ? 0 : lastNumber));
        }
    }

    /** Events name their virtual cluster, and a name passes on after a drop or a rename. */
    private long lastForeignNumber(View view) {
        Owner owner = view.fullName().map(owners::get).orElse(null);
        if (owner == null) {
            return 0;
        }
        return owner.id() == view.virtualCluster().orElseThrow().id() ? owner.after() : lastNumber;
    }

    private synchronized void add(TraceEvent event, Map<String, String> tenants, long atNanos) {
        String sentence = Sentences.notable(event, tenants).orElse("");
        boolean isRepeated = sentence.equals(lastSentence) && atNanos - lastAtNanos < REPEAT_NANOS;
        Predicate<View> audience = view -> view.shows(event);
        if (sentence.isEmpty() || isRepeated) {
            keep(
                    routine,
                    new Entry(
                            ++lastNumber,
                            atNanos,
                            "routine",
                            audience,
                            () -> Sentences.any(event, tenants)));
        } else {
            lastSentence = sentence;
            lastAtNanos = atNanos;
            keep(notable, new Entry(++lastNumber, atNanos, "change", audience, () -> sentence));
        }
    }

    private synchronized void add(FaultWindow window, long atNanos) {
        boolean isOver = window.lasting() && !FaultLog.isActive(window);
        String kind = isOver ? "healed" : window.action().isFault() ? "fault" : "change";
        String text = (isOver ? "Over: " : window.action().isFault() ? "Fault: " : "Step: ")
                + window.label() + ".";
        keep(
                notable,
                new Entry(
                        ++lastNumber,
                        atNanos,
                        kind,
                        view -> view.visitor().isOperator(),
                        () -> text));
    }

    private synchronized void add(Probes.State state) {
        String text = state.virtualCluster()
                + state.failure()
                        .map(why -> " cannot " + state.ability().label() + ": " + why + ".")
                        .orElse(" can " + state.ability().label() + " again.");
        keep(
                notable,
                new Entry(
                        ++lastNumber,
                        state.sinceNanos(),
                        state.works() ? "working" : "failing",
                        view -> view.covers(state.virtualCluster()),
                        () -> text));
    }

    synchronized void add(ConsoleOutput output) {
        if (output.line() > 0 || !output.text().isEmpty()) {
            keep(answers, new Answer(++lastNumber, output.line(), output.text(), output.isError()));
        }
    }

    private static <T> void keep(ArrayDeque<T> kept, T item) {
        kept.add(item);
        if (kept.size() > KEPT) {
            kept.remove();
        }
    }

    /**
     * What a page has not seen, oldest first.
     *
     * @param hasEvents false for the console's answers alone
     */
    Batch after(long seen, View view, boolean hasEvents, boolean hasRoutine) {
        List<Entry> entries;
        List<Answer> said;
        long last;
        synchronized (this) {
            last = lastNumber;
            long hidden = Math.max(seen, lastForeignNumber(view));
            entries = Stream.concat(
                            notable.stream(), hasRoutine ? routine.stream() : Stream.empty())
                    .filter(entry -> hasEvents && entry.number() > hidden)
                    .toList();
            said = answers.stream()
                    .filter(answer -> view.visitor().isOperator() && answer.number() > seen)
                    .toList();
        }
        List<Event> events = entries.stream()
                .filter(entry -> entry.audience().test(view))
                .sorted(Comparator.comparingLong(Entry::number).reversed())
                .limit(SHOWN)
                .map(entry -> new Event(
                        entry.number(),
                        Json.seconds(entry.atNanos()),
                        entry.kind(),
                        entry.text().get()))
                .sorted(Comparator.comparingLong(Event::number))
                .toList();
        return new Batch(
                epoch, last, events, said.subList(Math.max(0, said.size() - SHOWN), said.size()));
    }
}
