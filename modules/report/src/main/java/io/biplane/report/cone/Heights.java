package io.biplane.report.cone;

import io.biplane.runner.cone.SpaceTime;
import io.biplane.runner.cone.SpaceTime.Arrow;
import io.biplane.runner.cone.SpaceTime.Silence;

import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Where things stand below each other: whatever begins has a row of its own, and a message arrives
 * between what came before and what comes after.
 */
final class Heights {
    private static final double ROW = 24;
    private static final double ARRIVAL = 8;
    /** Room for the label of a message that begins right below a bar. */
    private static final double BELOW_SILENCE = 8;

    private final Map<Object, Double> rows = new IdentityHashMap<>();
    private final Map<Integer, Double> arrivals = new TreeMap<>();
    private final double end;

    Heights(SpaceTime picture, double top) {
        List<Object> inOrder = Sequence.of(picture);
        List<Arrow> arriving = picture.arrows().stream()
                .filter(arrow -> !arrow.way().isLost())
                .sorted(Comparator.comparingLong(arrow -> arrow.way().arrivesAtNanos()))
                .toList();
        double y = top;
        int next = 0;
        for (Object row : inOrder) {
            while (next < arriving.size()
                    && arriving.get(next).way().arrivesAtNanos() <= Sequence.atNanos(row)
                    && rows.containsKey(arriving.get(next))) {
                y += ARRIVAL;
                arrivals.put(arriving.get(next++).number(), y);
            }
            y += ROW;
            rows.put(row, y);
            y += row instanceof Silence ? BELOW_SILENCE : 0;
        }
        for (; next < arriving.size(); next++) {
            y += ARRIVAL;
            arrivals.put(arriving.get(next).number(), y);
        }
        this.end = y;
    }

    double of(Object row) {
        return rows.get(row);
    }

    double arrival(Arrow arrow) {
        return arrivals.get(arrow.number());
    }

    double end() {
        return end;
    }
}
