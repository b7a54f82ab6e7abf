package io.biplane.cli.explain;

import io.biplane.runner.api.VariantResult;
import io.biplane.runner.cone.SpaceTime;
import io.biplane.search.explain.Answer;
import io.biplane.search.explain.Narrator;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Explained;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.detail.RawSample;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** One variant's explanations for programs: what {@link Narrator} says, and its numbers. */
public record ExplanationJson(
        Optional<List<Operation>> operations,
        Optional<List<Outage>> outages,
        Optional<List<String>> troubles,
        Optional<String> page,
        Optional<ConeJson> picture,
        String variant) {
    record Operation(
            List<Cause> causes,
            String client,
            long doneAtNanos,
            long dueAtNanos,
            RawSample.Ending ending,
            int line,
            String load,
            String operation,
            String phase,
            List<OperationPath.Step> steps) {}

    /**
     * The answer to a question.
     *
     * @param operation that was asked about, a line of the history; one that never ended has no
     *     explanation
     * @param instant that was asked about; if both are empty, the whole run was
     */
    public static ExplanationJson of(
            VariantResult variant, Optional<Integer> operation, OptionalLong instant) {
        Optional<Answer> answer = Optional.of(Answer.of(variant, operation, instant));
        return of(answer, Optional.empty(), Optional.empty(), variant.variant().label());
    }

    /** What there is to tell of a variant, and where its picture is. */
    public static ExplanationJson of(Told told) {
        Optional<Answer> answer = told.result()
                .map(variant -> Answer.of(variant, Optional.empty(), OptionalLong.empty()));
        return of(answer, told.page(), told.picture(), told.label());
    }

    private static ExplanationJson of(
            Optional<Answer> answer,
            Optional<Path> page,
            Optional<SpaceTime> picture,
            String label) {
        return new ExplanationJson(
                answer.map(one -> one.operations().stream()
                        .map(ExplanationJson::operation)
                        .toList()),
                answer.map(Answer::outages),
                answer.map(Answer::troubles),
                page.map(Path::toString),
                picture.map(ConeJson::of),
                label);
    }

    private static Operation operation(Explained explained) {
        OperationPath path = explained.path();
        RawSample sample = path.operation();
        return new Operation(
                explained.chain(),
                path.client(),
                sample.doneAtNanos(),
                sample.dueAtNanos(),
                sample.ending(),
                path.line(),
                sample.load(),
                sample.operation(),
                explained.phase(),
                path.steps());
    }
}
