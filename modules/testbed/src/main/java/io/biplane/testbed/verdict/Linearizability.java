package io.biplane.testbed.verdict;

import io.biplane.checker.linear.Limits;
import io.biplane.checker.linear.LinearizabilityChecker;
import io.biplane.checker.model.RegisterModel;
import io.biplane.testbed.history.HistoryEvent;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Hands a kv load's history to the linearizability checker: each key a register. */
public final class Linearizability {
    private Linearizability() {}

    /**
     * Whether the reads and writes of a kv load could have happened one after another in real time.
     * The read of the final state counts as one of each key. Unknown if nothing was read.
     */
    public static Finding ofKv(List<HistoryEvent> history) {
        Map<Long, List<?>> atEnd = finalValues(history);
        List<HistoryEvent> finals = history.stream()
                .filter(event -> event.f().equals(FinalRead.NAME))
                .toList();
        List<HistoryEvent> ofKeys = new ArrayList<>();
        List<HistoryEvent> told = new ArrayList<>();
        for (HistoryEvent event : history) {
            if (event.f().equals("read") || event.f().equals("write")) {
                ofKeys.add(event);
                told.add(event);
            } else if (!finals.isEmpty()
                    && (event == finals.get(0) || event == finals.get(finals.size() - 1))) {
                long process = 0;
                for (List<?> value : atEnd.values()) {
                    ofKeys.add(readOfOne(event, event == finals.get(0), --process, value));
                    told.add(event);
                }
            }
        }
        CheckedHistory checked = CheckedHistory.of(ofKeys, told);
        if (checked.operations().stream()
                .noneMatch(each -> each.isOk() && each.f().equals("read"))) {
            return Finding.unknown("nothing was read");
        }
        return checked.finding(LinearizabilityChecker.check(
                checked.operations(), RegisterModel.keyed(), Limits.DEFAULT));
    }

    /** By key, as a read tells it. That a key has no value is known only if all parts were read. */
    private static Map<Long, List<?>> finalValues(List<HistoryEvent> history) {
        Map<Long, List<?>> values = new TreeMap<>();
        List<FinalRead> parts = FinalRead.of(history);
        if (!parts.isEmpty() && parts.stream().allMatch(part -> part.rows().isPresent())) {
            history.stream()
                    .filter(event ->
                            event.f().equals("write") && event.type() == HistoryEvent.Type.INVOKE)
                    .map(write -> (Long) ((List<?>) write.value()).get(0))
                    .forEach(key -> values.put(key, List.of(key)));
        }
        for (FinalRead part : parts) {
            for (Object row : part.rows().orElse(List.of())) {
                values.put((Long) ((List<?>) row).get(0), (List<?>) row);
            }
        }
        return values;
    }

    /** @param process below zero, where no client's is */
    private static HistoryEvent readOfOne(
            HistoryEvent ofAll, boolean begins, long process, List<?> value) {
        return new HistoryEvent(
                ofAll.atNanos(),
                process,
                begins ? HistoryEvent.Type.INVOKE : HistoryEvent.Type.OK,
                "read",
                begins ? value.subList(0, 1) : value,
                ofAll.node(),
                ofAll.virtualCluster(),
                ofAll.load(),
                "",
                ofAll.atNanos());
    }
}
