package io.biplane.junit.actors;

import akka.actor.ReceiveTimeout;
import akka.actor.Terminated;
import akka.actor.typed.ActorRef;
import akka.actor.typed.internal.AdaptMessage;
import akka.actor.typed.internal.TimerSchedulerImpl;

import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kernel.trace.TraceListener;
import io.biplane.testbed.observe.MessageText;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Every message that a test's actors take, timers that fire, messages that do not get through, and
 * what is done to machines and network: a line each in a file, the last ones for a failure's
 * message. The same in every JVM.
 */
public final class MessageLog implements TraceListener, AutoCloseable {
    /** Lines in the file, before the last ones; an actor that never rests would fill the disk. */
    private static final int FILE_MAX = 200_000;

    private static final String USER = "/user";

    private static final List<String> ASSERTING =
            List.of("org.junit.", "org.assertj.", "org.hamcrest.", "io.biplane.junit.sim.");
    private static final Pattern ADAPTER = Pattern.compile("/\\$\\$[^ ,/)]*-adapter");
    private static final double NANOS_PER_SECOND = 1e9;

    private final BufferedWriter file;
    private final Deque<String> last = new ArrayDeque<>();
    private final LastLines told = new LastLines();
    /** Lines so far. */
    private long count;
    /** The message that was said to be lost last; the verdict on a dropped one follows that. */
    private Optional<Object> lost = Optional.empty();

    /** Begins a file. */
    public MessageLog(Path path) {
        try {
            file = Files.newBufferedWriter(path, StandardCharsets.UTF_8);
        } catch (IOException unwritable) {
            throw new UncheckedIOException("cannot write " + path, unwritable);
        }
    }

    @Override
    public void onEvent(TraceEvent event) {
        if (event instanceof TraceEvent.Delivery delivery) {
            delivered(delivery);
        } else if (event instanceof TraceEvent.Fault fault) {
            add(fault.atNanos(), fault.host(), (fault.kind() + " " + fault.detail()).strip());
        } else if (event instanceof TraceEvent.PacketVerdict packet && !packet.arrives()) {
            heldUp(packet);
        }
        lost = Optional.empty();
    }

    /** TCP sends it again, unless it is dropped, or is a reset. */
    private void heldUp(TraceEvent.PacketVerdict packet) {
        if (!lost.equals(Optional.of(packet.message()))
                && !MessageText.kind(packet.message()).equals("packet.lost")) {
            add(
                    packet.atNanos(),
                    packet.host(),
                    "delayed on the way to " + packet.to() + ": " + text(packet.message()));
        }
    }

    @Override
    public void onAside(long atNanos, String host, String what, Object subject) {
        add(atNanos, host, what + ": " + text(subject));
        lost = Optional.ofNullable(subject).filter(dropped -> what.endsWith("by a rule"));
    }

    /** With the line that threw, or that has asked a library to assert. */
    @Override
    public void onActorFailed(long atNanos, String host, String actor, Throwable cause) {
        Throwable deepest = cause;
        while (deepest.getCause() != null) {
            deepest = deepest.getCause();
        }
        String place = Arrays.stream(deepest.getStackTrace())
                .filter(frame -> ASSERTING.stream().noneMatch(frame.getClassName()::startsWith))
                .findFirst()
                .map(frame -> " at " + frame)
                .orElse("");
        add(atNanos, host + actor.replaceFirst(USER, ""), "fails: " + deepest + place);
    }

    private void delivered(TraceEvent.Delivery delivery) {
        if (!delivery.actor().startsWith(USER)) {
            return;
        }
        String actor = delivery.host() + delivery.actor().substring(USER.length());
        if (delivery.message() instanceof TimerSchedulerImpl.TimerMsg timer) {
            add(delivery.atNanos(), actor, "timer " + text(timer.key()));
        } else if (delivery.message() instanceof Terminated end) {
            add(
                    delivery.atNanos(),
                    actor,
                    "is notified of the termination of "
                            + end.actor().path().toStringWithoutAddress());
        } else if (delivery.message() instanceof ReceiveTimeout) {
            add(delivery.atNanos(), actor, "receive timeout");
        } else if (!isAkkas(delivery.message())) {
            add(delivery.atNanos(), actor, text(delivery.message()));
        }
    }

    /** Whether Akka speaks to itself. Its answers, such as {@code akka.Done}, are actors' own. */
    private static boolean isAkkas(Object message) {
        String type = message.getClass().getName();
        return !(message instanceof AdaptMessage<?, ?> || message instanceof ActorRef<?>)
                && (type.startsWith("akka.actor.") || type.startsWith("akka.persistence."));
    }

    /** An adapter's reference is its actor's. */
    private static String text(Object message) {
        return ADAPTER.matcher(MessageText.of(message)).replaceAll("");
    }

    private void add(long atNanos, String where, String text) {
        String line = String.format(
                Locale.ROOT, "%9.4fs  %-18s %s", atNanos / NANOS_PER_SECOND, where, text);
        try {
            if (count < FILE_MAX) {
                file.write(line + "\n");
            }
        } catch (IOException full) {
            throw new UncheckedIOException(full);
        }
        count++;
        told.add(line, where + " " + text);
        last.add(line);
        if (last.size() > LastLines.LINES_MAX) {
            last.remove();
        }
    }

    /** The last lines, and before them how many there were more. */
    public List<String> last() {
        return told.lines();
    }

    @Override
    public void close() {
        try (file) {
            if (count > FILE_MAX) {
                long kept = Math.min(count - FILE_MAX, last.size());
                file.write("  … " + (count - FILE_MAX - kept) + " lines are left out\n");
                for (String line : last.stream().skip(last.size() - kept).toList()) {
                    file.write(line + "\n");
                }
            }
        } catch (IOException full) {
            throw new UncheckedIOException(full);
        }
    }
}
