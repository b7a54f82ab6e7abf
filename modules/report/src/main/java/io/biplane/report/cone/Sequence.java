package io.biplane.report.cone;

import io.biplane.runner.cone.SpaceTime;
import io.biplane.runner.cone.SpaceTime.Arrow;
import io.biplane.runner.cone.SpaceTime.Mark;
import io.biplane.runner.cone.SpaceTime.Silence;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Messages, marks and silences below each other. */
final class Sequence {
    private Sequence() {}

    /** In order of time; what is over then comes before what begins. */
    static List<Object> of(SpaceTime picture) {
        List<Object> rows = new ArrayList<>();
        rows.addAll(picture.marks());
        rows.addAll(picture.arrows());
        rows.addAll(picture.silences());
        rows.sort(Comparator.comparingLong(Sequence::atNanos).thenComparingInt(Sequence::rank));
        return rows;
    }

    static long atNanos(Object row) {
        if (row instanceof Arrow arrow) {
            return arrow.way().sentAtNanos();
        }
        return row instanceof Mark mark ? mark.atNanos() : ((Silence) row).fromNanos();
    }

    private static int rank(Object row) {
        if (row instanceof Mark mark) {
            return mark.kind() == SpaceTime.Kind.VIOLATION ? 4 : 1;
        }
        return row instanceof Arrow ? 2 : 3;
    }
}
