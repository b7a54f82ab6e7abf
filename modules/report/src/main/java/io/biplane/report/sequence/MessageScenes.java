package io.biplane.report.sequence;

import io.biplane.scenario.expect.Coverage;
import io.biplane.testbed.detail.Message;
import io.biplane.testbed.detail.MessageLog;
import io.biplane.testbed.result.FaultWindow;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What is worth a scene among messages: a step, a change of state that hardly ever happens, the
 * first loss between two machines.
 */
final class MessageScenes {
    /** Our choice: a round trip within a zone and its consequences. */
    private static final long AROUND_NANOS = 3_000_000L;

    /** A kind of change that happens more often is not worth a scene. Our choice. */
    private static final long RARE_MAX = 12;

    private MessageScenes() {}

    static List<Scenes.Scene> of(MessageLog log, List<FaultWindow> steps, double heightMax) {
        Set<Long> moments = new TreeSet<>();
        for (Message message : log.messages()) {
            moments.add(message.sentAtNanos());
            if (!message.isLost()) {
                moments.add(message.arrivesAtNanos());
            }
        }
        log.marks().forEach(mark -> moments.add(mark.atNanos()));
        List<Scenes.Cause> causes = new ArrayList<>();
        for (FaultWindow step : steps) {
            moments.add(step.fromNanos());
            causes.add(new Scenes.Cause(step.fromNanos(), 0, step.label()));
            if (step.lasting() && step.untilNanos().isPresent()) {
                long until = step.untilNanos().getAsLong();
                moments.add(until);
                causes.add(new Scenes.Cause(until, 0, "end of " + step.label()));
            }
        }
        marks(log, causes);
        losses(log, causes);
        return new Scenes(log.fromNanos(), log.untilNanos(), AROUND_NANOS, moments, causes)
                .choose(heightMax);
    }

    private static void marks(MessageLog log, List<Scenes.Cause> causes) {
        Map<String, Long> countByKind = new TreeMap<>();
        log.marks().forEach(mark -> countByKind.merge(mark.kind(), 1L, Long::sum));
        for (MessageLog.Mark mark : log.marks()) {
            long count = countByKind.get(mark.kind());
            if (count <= RARE_MAX) {
                causes.add(new Scenes.Cause(mark.atNanos(), count, title(mark)));
            }
        }
    }

    private static String title(MessageLog.Mark mark) {
        return "on " + mark.host() + ": "
                + Stream.of(Coverage.Word.values())
                        .filter(event -> event.stateChange().equals(mark.kind()))
                        .map(event -> event.summary().split("[,;]", 2)[0])
                        .findFirst()
                        .orElse(mark.kind().replaceFirst("^fault\\.", "").replaceAll("[._]", " "));
    }

    private static void losses(MessageLog log, List<Scenes.Cause> causes) {
        Set<String> known = new TreeSet<>();
        for (Message message : log.messages()) {
            String ways = message.from() + " to " + message.to();
            if (message.isLost() && known.add(ways)) {
                causes.add(new Scenes.Cause(
                        message.sentAtNanos(), known.size(), "first loss from " + ways));
            }
        }
    }
}
