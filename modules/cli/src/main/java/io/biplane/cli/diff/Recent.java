package io.biplane.cli.diff;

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
    /** The latest event that made a host do something. */
    private Optional<Seen> impulse = Optional.empty();

    void add(Seen seen) {
        keep(events, seen);
        if (seen.isImpulse()) {
            impulse = Optional.of(seen);
        }
    }

    /** A message was put into a mailbox in a step of the simulation. */
    void add(long atNanos, long step, Trace.Mailboxed actor, Object message) {
        // What the runner sends between two steps has the number of the last, wherever that was.
        Optional<Seen> reason =
                impulse.filter(seen -> seen.step() == step && seen.mayReach(actor.hostName()));
        long behind = events.isEmpty() ? 0 : events.getLast().number() + 1;
        keep(queued, new Seen.Queued(behind, atNanos, reason, actor, message));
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
                    .flatMap(message ->
                            message.impulse().or(() -> packetOf(message, effect.number())));
        }
        if (effect.isImpulse()) {
            return Optional.empty();
        }
        // What a task sends leaves when its time on the processor is over, in a later step.
        return latestOf(
                events,
                seen -> seen.number() < effect.number()
                        && seen.isImpulse()
                        && (seen.step() == effect.step()
                                || seen.event().host().equals(effect.event().host())));
    }

    /** The packet with whose arrival a message was put into a mailbox. */
    private Optional<Seen> packetOf(Seen.Queued message, long before) {
        return latestOf(
                events,
                seen -> seen.number() < before
                        && seen.event() instanceof TraceEvent.PacketVerdict packet
                        && packet.arrivesAtNanos() == message.atNanos()
                        && packet.to().equals(message.actor().hostName()));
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
        for (Seen.Queued sent : queued) {
            sent.impulse()
                    .filter(Seen::isBlank)
                    .ifPresent(blank -> effects.computeIfAbsent(
                            blank.number(),
                            number ->
                                    sent.actor().hostName() + " " + sent.actor().actorPath() + " "
                                            + MessageText.of(sent.message())));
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
