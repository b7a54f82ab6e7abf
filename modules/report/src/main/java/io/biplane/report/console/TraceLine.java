package io.biplane.report.console;

import io.biplane.base.random.Decision;
import io.biplane.base.random.DrawOverride;
import io.biplane.kernel.trace.StateChange;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.testbed.observe.MessageText;
import io.biplane.testbed.result.Decided;

/**
 * One event of a trace on one line: virtual time since the run's zero, number, machine, what it is,
 * content.
 */
public final class TraceLine {
    private TraceLine() {}

    /**
     * The line.
     *
     * @param number events executed before it
     */
    public static String of(long atNanos, long number, TraceEvent event) {
        return Rows.format(
                        "%15.9fs %9d  %-11s %-8s %s",
                        Rows.seconds(atNanos), number, event.host(), word(event), content(event))
                .stripTrailing();
    }

    /** The line of a decision, which has it as the key {@code decisions} takes it. */
    public static String of(Decided decided) {
        Decision decision = decided.decision();
        String range = decision.bound() == 0 ? "any number" : "0.." + (decision.bound() - 1);
        return Rows.format(
                "%15.9fs %9d  %-11s %-8s %s of %s%s",
                Rows.seconds(decided.atNanos()),
                decided.number(),
                decided.host(),
                "draw",
                DrawOverride.of(decision),
                range,
                decided.drawn() == decision.value() ? "" : ", in place of " + decided.drawn());
    }

    /** What kind of event it is, in a word. */
    public static String word(TraceEvent event) {
        if (event instanceof TraceEvent.Delivery) {
            return "deliver";
        }
        if (event instanceof TraceEvent.PacketVerdict packet) {
            return packet.arrives() ? "send" : "lose";
        }
        if (event instanceof TraceEvent.StateChanged) {
            return "state";
        }
        if (event instanceof TraceEvent.Fault) {
            return "fault";
        }
        if (event instanceof TraceEvent.TimerFired) {
            return "timer";
        }
        if (event instanceof TraceEvent.Controlled) {
            return "control";
        }
        return event instanceof TraceEvent.OutsideInput ? "input" : "output";
    }

    /** What it is about. */
    public static String content(TraceEvent event) {
        if (event instanceof TraceEvent.Delivery delivery) {
            return delivery.actor() + " takes " + MessageText.of(delivery.message());
        }
        if (event instanceof TraceEvent.PacketVerdict packet) {
            String arrival = packet.arrives()
                    ? Rows.format(
                            "to %s in %.6fms%s: ",
                            packet.to(),
                            (packet.arrivesAtNanos() - packet.atNanos()) / 1e6,
                            packet.verdict().equals(TraceEvent.PacketVerdict.DUPLICATED)
                                    ? ", " + packet.verdict()
                                    : "")
                    : "to " + packet.to() + ", " + packet.verdict() + ": ";
            return arrival + MessageText.of(packet.message());
        }
        if (event instanceof TraceEvent.StateChanged changed) {
            StringBuilder text = new StringBuilder(changed.change().kind());
            for (StateChange.Field field : changed.change().fields()) {
                text.append(' ').append(field.name()).append('=').append(field.value());
            }
            return text.toString();
        }
        if (event instanceof TraceEvent.Fault fault) {
            return fault.kind() + " " + fault.detail();
        }
        if (event instanceof TraceEvent.OutsideInput input) {
            return input.channel() + " " + input.input();
        }
        return event instanceof TraceEvent.OutsideOutput output
                ? output.channel() + " " + output.output()
                : "";
    }
}
