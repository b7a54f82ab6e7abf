package io.biplane.cli.explain;

import com.fasterxml.jackson.core.JsonGenerator;

import io.biplane.report.export.CausesJson;
import io.biplane.runner.api.VariantResult;
import io.biplane.search.explain.Answer;
import io.biplane.search.explain.Narrator;
import io.biplane.testbed.detail.Explained;
import io.biplane.testbed.detail.OperationPath;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** One variant's explanations for programs: what {@link Narrator} says, and its numbers. */
public final class ExplanationJson {
    private ExplanationJson() {}

    /**
     * Writes an object.
     *
     * @param operation that was asked about, a line of the history; one that never ended has no
     *     explanation
     * @param instant that was asked about; if both are empty, the whole run was
     */
    public static void write(
            JsonGenerator json,
            VariantResult variant,
            Optional<Integer> operation,
            OptionalLong instant)
            throws IOException {
        Answer answer = Answer.of(variant, operation, instant);
        json.writeStartObject();
        fields(json, answer);
        json.writeStringField("variant", variant.variant().label());
        json.writeEndObject();
    }

    private static void fields(JsonGenerator json, Answer answer) throws IOException {
        json.writeArrayFieldStart("operations");
        for (Explained explained : answer.operations()) {
            operation(json, explained);
        }
        json.writeEndArray();
        CausesJson.outages(json, answer.outages());
        json.writeArrayFieldStart("troubles");
        for (String trouble : answer.troubles()) {
            json.writeString(trouble);
        }
        json.writeEndArray();
    }

    /** Writes an object with what there is to tell of a variant, and with where its picture is. */
    public static void write(JsonGenerator json, Told told) throws IOException {
        json.writeStartObject();
        if (told.result().isPresent()) {
            fields(json, Answer.of(told.result().get(), Optional.empty(), OptionalLong.empty()));
        }
        if (told.picture().isPresent()) {
            json.writeStringField("page", told.page().orElseThrow().toString());
            json.writeFieldName("picture");
            ConeJson.write(json, told.picture().get());
        }
        json.writeStringField("variant", told.label());
        json.writeEndObject();
    }

    private static void operation(JsonGenerator json, Explained explained) throws IOException {
        OperationPath path = explained.path();
        json.writeStartObject();
        CausesJson.causes(json, explained.chain());
        json.writeStringField("client", path.client());
        json.writeNumberField("done_at_ns", path.operation().doneAtNanos());
        json.writeNumberField("due_at_ns", path.operation().dueAtNanos());
        json.writeStringField("ending", word(path.operation().ending()));
        json.writeNumberField("line", path.line());
        json.writeStringField("load", path.operation().load());
        json.writeStringField("operation", path.operation().operation());
        json.writeStringField("phase", explained.phase());
        json.writeArrayFieldStart("steps");
        for (OperationPath.Step step : path.steps()) {
            json.writeStartObject();
            json.writeNumberField("from_ns", step.fromNanos());
            json.writeStringField("host", step.host());
            json.writeBooleanField("own", step.isOwn());
            json.writeStringField("part", word(step.part()));
            json.writeStringField("text", step.words());
            json.writeNumberField("until_ns", step.untilNanos());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
