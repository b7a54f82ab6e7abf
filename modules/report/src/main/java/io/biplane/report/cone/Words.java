package io.biplane.report.cone;

import io.biplane.report.svg.SvgNumber;
import io.biplane.runner.cone.SpaceTime.Arrow;
import io.biplane.runner.cone.SpaceTime.Silence;

/** What stands beside messages and between them. */
final class Words {
    private Words() {}

    /** Label, how long it travelled, and what led to it where no other message did. */
    static String of(Arrow arrow) {
        StringBuilder words = new StringBuilder(arrow.label());
        if (arrow.way().isLost()) {
            words.append(", ").append(arrow.way().loss());
        }
        if (arrow.alike() > 1) {
            words.append(" (").append(arrow.alike()).append(" times)");
        }
        if (!arrow.cause().words().isEmpty()) {
            words.append(" (").append(arrow.cause().words()).append(')');
        }
        return words.toString();
    }

    static String of(Silence silence) {
        String length = length(silence.untilNanos() - silence.fromNanos());
        return silence.words().isEmpty() ? length : length + ": " + silence.words();
    }

    static String length(long nanos) {
        return nanos >= 1_000_000_000L
                ? SvgNumber.seconds(nanos, 2) + " s"
                : SvgNumber.millis(nanos, 1) + " ms";
    }
}
