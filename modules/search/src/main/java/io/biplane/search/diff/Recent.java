package io.biplane.search.diff;

import io.biplane.kernel.trace.Trace;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.testbed.observe.MessageText;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** The latest events of a run, and what led to each. */
final class Recent {
    /**
     * Events and messages that are remembered. Our choice: some hundred virtual milliseconds of a
     * busy cluster, in which most packets arrive and most mailboxes are emptied.
     */
    private static final int KEPT_MAX = 1 << 16;

    private final ArrayDeque<Seen> events = new ArrayDeque<>();
    private final ArrayDeque<Seen.Queued> queued = new ArrayDeque<>();

    void add(Seen seen) {
        keep(events, seen);
    }

    /** A message was put into a mailbox because of the event with that id. */
    void add(long cause, Trace.Mailboxed actor, Object message) {
        long behind = events.isEmpty() ? 0 : events.getLast().number() + 1;
        keep(queued, new Seen.Queued(behind, cause, actor, message));
    }

    private static <T> void keep(ArrayDeque<T> latest, T one) {
        if (latest.size() == KEPT_MAX) {
            latest.removeFirst();
        }
        latest.addLast(one);
    }

    /** Events by their numbers, as far as they are remembered. */
    List<Seen> between(long from, long until) {
        return events.stream()
                .filter(seen -> seen.number() >= from && seen.number() < until)
                .toList();
    }

    /**
     * What led to an event: that a message was sent or handled, or a timer. Empty for a timer, for
     * what the scenario does, and where it is too long ago.
     */
    Optional<Seen> causeOf(Seen effect) {
        if (effect.event() instanceof TraceEvent.Delivery delivery) {
            return latestOf(queued, message -> message.leadsTo(effect, delivery))
                    .flatMap(message -> withId(message.cause()));
        }
        return effect.isImpulse() ? Optional.empty() : withId(effect.cause());
    }

    private Optional<Seen> withId(long id) {
        return latestOf(events, seen -> seen.id() == id);
    }

    private static <T> Optional<T> latestOf(ArrayDeque<T> latest, Predicate<T> wanted) {
        for (Iterator<T> back = latest.descendingIterator(); back.hasNext(); ) {
            T one = back.next();
            if (wanted.test(one)) {
                return Optional.of(one);
            }
        }
        return Optional.empty();
    }

    /**
     * What each {@link Seen#isBlank blank} event did first, by its number: the next event of its
     * step in those words, else a message that it put into a mailbox.
     */
    Map<Long, String> firstEffects(Function<TraceEvent, String> words) {
        Map<Long, String> effects = new TreeMap<>();
        Seen before = null;
        for (Seen seen : events) {
            if (before != null
                    && before.isBlank()
                    && before.step() == seen.step()
                    && !seen.isImpulse()) {
                effects.put(before.number(), words.apply(seen.event()));
            }
            before = seen;
        }
        Map<Long, Seen> blanks = new TreeMap<>();
        events.stream().filter(Seen::isBlank).forEach(blank -> blanks.put(blank.id(), blank));
        for (Seen.Queued sent : queued) {
            if (blanks.containsKey(sent.cause())) {
                effects.computeIfAbsent(
                        blanks.get(sent.cause()).number(),
                        number -> sent.actor().hostName() + " " + sent.actor().actorPath() + " "
                                + MessageText.of(sent.message()));
            }
        }
        return effects;
    }

    /** What led to an event, the nearest first. */
    List<Seen> causesOf(Seen effect, int max) {
        List<Seen> chain = new ArrayList<>();
        Optional<Seen> cause = causeOf(effect);
        while (cause.isPresent() && chain.size() < max) {
            chain.add(cause.get());
            cause = causeOf(cause.get());
        }
        return chain;
    }
}
