package io.biplane.report.picture;

import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.measure.Silences;
import io.biplane.testbed.measure.Silences.Silence;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** What a client feels of an outage: it waits, and nobody answers. */
public final class ClientOutages {
    private ClientOutages() {}

    /** Those among some operations that are worth showing, in order of time. */
    static List<Silence> of(VariantResult variant, Predicate<RawSample> isMeant) {
        return Silences.outages(
                variant.details().operations().stream().filter(isMeant).toList(),
                variant.trace().endedAtNanos());
    }

    /** The length of one in words. */
    public static String words(Silence silence) {
        return String.format(
                Locale.ROOT,
                "no answer%s for %.1f s",
                silence.ranges().isEmpty() ? "" : " on some ranges",
                silence.nanos() / 1e9);
    }
}
