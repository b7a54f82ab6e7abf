package io.biplane.report.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.model.Variant;
import io.biplane.testbed.detail.Details;
import io.biplane.testbed.detail.Explanations;
import io.biplane.testbed.detail.MessageLog;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.history.HistoryEvent.Type;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/**
 * Operations by client: a box each, a shape for what did not end ok, and a word when there are too
 * many.
 */
final class TrackPictureTest {
    private static final long MS = 1_000_000L;

    private final List<HistoryEvent> history = new ArrayList<>();

    private void operation(long process, long fromMs, long untilMs, Type ending, String error) {
        history.add(event(process, fromMs, Type.INVOKE, ""));
        history.add(event(process, untilMs, ending, error));
    }

    private static HistoryEvent event(long process, long atMs, Type type, String error) {
        return new HistoryEvent(
                atMs * MS,
                process,
                type,
                "read",
                List.of(7L, "a<b"),
                "n1",
                "main",
                "kv",
                error,
                atMs * MS);
    }

    private VariantResult variant() {
        return new VariantResult(
                Variant.ONLY,
                RunVerdict.PASSED,
                new VariantResult.Trace(10_000 * MS, "0", 0),
                VariantResult.Traffic.NONE,
                VariantResult.Findings.NONE,
                VariantResult.Course.NONE,
                new Details(List.of(), history, MessageLog.NONE, Explanations.NONE));
    }

    private static long count(String text, String part) {
        return text.split(java.util.regex.Pattern.quote(part), -1).length - 1;
    }

    @Test
    void endings_have_jepsens_colours_and_shapes_of_their_own() {
        operation(0, 0, 2, Type.OK, "");
        operation(1, 1, 3, Type.FAIL, "40001 retry");
        operation(2, 1, 900, Type.INFO, "08006 lost");
        history.add(event(3, 5, Type.INVOKE, ""));

        String picture = TrackPicture.draw(variant());

        assertThat(count(picture, "fill=\"#6db6fe\"")).isEqualTo(1);
        assertThat(count(picture, "fill=\"#feb5da\"")).isEqualTo(1);
        assertThat(picture)
                .contains("ok after 2.000 ms", "40001 retry", "info after 899.000 ms")
                .contains("not answered by the end of the run")
                .contains("a&lt;b")
                .doesNotContain("a<b");
        assertThat(count(picture, "l5 5l-5 5l-5 -5z")).as("diamond").isEqualTo(1);
        // Those that last are drawn in each scene that shows them.
        assertThat(count(picture, "l5 9l-10 0z"))
                .as("triangles")
                .isGreaterThanOrEqualTo(2)
                .isEqualTo(count(picture, "fill=\"#ffaa26\""));
    }

    /** The client of a retired process goes on in its column under a new number. */
    @Test
    void who_follows_a_retired_process_takes_its_column() {
        operation(0, 0, 5, Type.INFO, "08006 lost");
        operation(1, 1, 2, Type.OK, "");
        operation(2, 6, 8, Type.OK, "");

        String picture = TrackPicture.draw(variant());

        assertThat(picture).contains("process 0 …", "process 1").doesNotContain(">process 2<");
    }

    /** Ordinary operations before and after what is not are one line each. */
    @Test
    void stretches_in_which_all_goes_as_usual_are_folded() {
        for (int i = 0; i < 400; i++) {
            operation(0, 20L * i, 20L * i + 2, Type.OK, "");
        }
        operation(1, 4_001, 4_003, Type.FAIL, "40001 retry");

        String picture = TrackPicture.draw(variant());

        assertThat(picture)
                .contains("0.000 s to 3.991 s folded: 200 operations, all ok, 2.0 to 2.0 ms")
                .contains("4.013 s to 10.000 s folded: 199 operations, all ok, 2.0 to 2.0 ms")
                .contains("read fail after 2 ms");
        assertThat(count(picture, "fill=\"#6db6fe\"")).isEqualTo(1);
    }

    @Test
    void a_run_without_operations_gives_an_empty_picture() {
        assertThat(TrackPicture.draw(variant())).startsWith("<svg ").contains("no operation ended");
    }
}
