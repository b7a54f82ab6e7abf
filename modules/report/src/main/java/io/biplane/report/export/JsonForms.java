package io.biplane.report.export;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.json.JsonMapper;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.cone.SpaceTime;
import io.biplane.scenario.language.reference.Listing;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.result.ErrorTotal;
import io.biplane.testbed.result.LatencySummary;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Phase;
import io.biplane.testbed.result.Series;

/**
 * The keys with which the results' own records appear in JSON; one form for all files and commands.
 * A component that is not listed here is not written.
 */
final class JsonForms {
    private JsonForms() {}

    static JsonMapper.Builder addTo(JsonMapper.Builder mapper) {
        return mapper.addMixIn(CheckResult.class, CheckResultForm.class)
                .addMixIn(StepOutcome.class, StepOutcomeForm.class)
                .addMixIn(ErrorTotal.class, ErrorTotalForm.class)
                .addMixIn(Phase.class, PhaseForm.class)
                .addMixIn(Series.class, SeriesForm.class)
                .addMixIn(OperationTotal.class, OperationTotalForm.class)
                .addMixIn(LatencySummary.class, LatencySummaryForm.class)
                .addMixIn(Outage.class, OutageForm.class)
                .addMixIn(Cause.class, CauseForm.class)
                .addMixIn(SpaceTime.Mark.class, MarkForm.class)
                .addMixIn(OperationPath.Step.class, StepForm.class)
                .addMixIn(Listing.Row.class, RowForm.class);
    }

    @JsonPropertyOrder(alphabetic = true)
    @JsonIncludeProperties({"at_ns", "detail", "kind", "name", "outcome"})
    private interface CheckResultForm {}

    @JsonPropertyOrder(alphabetic = true)
    @JsonIncludeProperties({"at_ns", "detail", "drawn", "outcome", "step"})
    private interface StepOutcomeForm {
        @JsonProperty("drawn")
        boolean isDrawn();

        @JsonProperty("outcome")
        Object ending();
    }

    @JsonPropertyOrder(alphabetic = true)
    @JsonIncludeProperties({"count", "first_due_at_ns", "last_due_at_ns", "load", "text"})
    private interface ErrorTotalForm {}

    @JsonPropertyOrder(alphabetic = true)
    @JsonIncludeProperties({"from_ns", "name", "operations", "regions", "until_ns"})
    private interface PhaseForm {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        Object regions();
    }

    @JsonPropertyOrder(alphabetic = true)
    @JsonIncludeProperties({"bucket_ns", "cluster", "name", "points", "total"})
    private interface SeriesForm {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String cluster();

        @JsonProperty
        long total();
    }

    @JsonPropertyOrder(
            alphabetic = true,
            value = {"failed", "load", "ok", "operation", "response_ns", "service_ns", "unknown"})
    @JsonIncludeProperties({
        "failed",
        "load",
        "ok",
        "operation",
        "response_ns",
        "service_ns",
        "unknown",
        "unanswered",
        "virtual_cluster"
    })
    private interface OperationTotalForm {
        @JsonProperty("response_ns")
        Object response();

        @JsonProperty("service_ns")
        Object service();
    }

    @JsonNaming(WithoutUnit.class)
    @JsonPropertyOrder(alphabetic = true)
    @JsonIncludeProperties({"count", "max", "mean", "min", "p50", "p90", "p95", "p99", "p999"})
    private interface LatencySummaryForm {}

    @JsonPropertyOrder(alphabetic = true)
    @JsonIncludeProperties({"causes", "from_ns", "load", "ranges", "until_ns"})
    private interface OutageForm {
        @JsonProperty("causes")
        Object chain();
    }

    @JsonPropertyOrder(alphabetic = true)
    @JsonIncludeProperties({"at_ns", "kind", "text"})
    private interface CauseForm {}

    @JsonPropertyOrder(alphabetic = true)
    @JsonIncludeProperties({"at_ns", "kind", "lane", "text"})
    private interface MarkForm {}

    @JsonPropertyOrder(alphabetic = true)
    @JsonIncludeProperties({"from_ns", "host", "own", "part", "text", "until_ns"})
    private interface StepForm {
        @JsonProperty("own")
        boolean isOwn();

        @JsonProperty("text")
        String words();
    }

    @JsonPropertyOrder(alphabetic = true)
    @JsonIncludeProperties({"meaning", "word"})
    private interface RowForm {}

    /** The key of the whole summary has the unit. */
    private static final class WithoutUnit extends PropertyNamingStrategies.NamingBase {
        private static final long serialVersionUID = 1;

        @Override
        public String translate(String component) {
            return component.replace("Nanos", "");
        }
    }
}
