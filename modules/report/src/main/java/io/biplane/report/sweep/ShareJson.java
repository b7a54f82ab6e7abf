package io.biplane.report.sweep;

import com.fasterxml.jackson.annotation.JsonProperty;

import io.biplane.runner.sweep.Share;

import org.jspecify.annotations.NullMarked;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.Stream;

/** A share of seeds with its interval, to six digits. */
@NullMarked
public record ShareJson(
        int count, int of, @JsonProperty("wilson_95") List<BigDecimal> interval) {
    public static ShareJson of(Share share) {
        List<BigDecimal> ends = Stream.of(share.low(), share.high())
                .map(end -> BigDecimal.valueOf(end).setScale(6, RoundingMode.HALF_UP))
                .toList();
        return new ShareJson(share.count(), share.total(), ends);
    }
}
