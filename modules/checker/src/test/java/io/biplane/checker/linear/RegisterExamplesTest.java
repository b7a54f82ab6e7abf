package io.biplane.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.checker.history.HistoryReader;
import io.biplane.checker.history.Nil;
import io.biplane.checker.history.Operation;
import io.biplane.checker.history.Operations;
import io.biplane.checker.model.RegisterModel;
import io.biplane.checker.verdict.Anomaly;
import io.biplane.checker.verdict.Validity;
import io.biplane.checker.verdict.Verdict;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.StringReader;
import java.util.List;
import java.util.stream.Stream;

/** Known histories of one register, each with what the literature says of it, by both methods. */
class RegisterExamplesTest {
    private static final boolean YES = true;
    private static final boolean NO = false;

    static Stream<Arguments> examples() {
        return Stream.of(
                Arguments.of("Herlihy and Wing 1990, figure 1: sequential", YES, """
                        |-write 1-|
                                   |-read:1-|"""),
                Arguments.of("nothing was written yet", YES, "|-read:nil-|"),
                Arguments.of("a value that nobody wrote", NO, "|-write 1-| |-read:2-|"),
                Arguments.of("a stale read after an acknowledged write", NO, """
                        |-write 1-| |-write 2-|
                                                 |-read:1-|"""),
                Arguments.of("a read of nothing after an acknowledged write", NO, """
                        |-write 1-|
                                    |-read:nil-|"""),
                Arguments.of("a read during the write may see old or new", YES, """
                        |-------write 1------------------|
                           |-read:nil-| |-read:1-|"""),
                Arguments.of("but not new and then old", NO, """
                        |-------write 1------------------|
                           |-read:1-| |-read:nil-|"""),
                Arguments.of("Porcupine's README: clients see 100, then 0", NO, """
                        |-----------write 100----------|
                             |-read:100-|
                                          |-read:nil-|"""),
                Arguments.of("two concurrent writes, readers agree on the order", YES, """
                        |----write 1----|
                        |----write 2----|
                                          |-read:1-|
                                                    |-read:1-|"""),
                Arguments.of("two concurrent writes, readers flip", NO, """
                        |----write 1----|
                        |----write 2----|
                                          |-read:1-|
                                                    |-read:2-|"""),
                Arguments.of("a crashed write takes effect late", YES, """
                        |-write 1->
                                    |-write 2-| |-read:2-| |-read:1-|"""),
                Arguments.of("a crashed write takes effect once only", NO, """
                        |-write 1->
                                    |-read:1-| |-write 2-| |-read:1-|"""),
                Arguments.of("a crashed write need not take effect", YES, """
                        |-write 1->
                                    |-read:nil-| |-write 2-| |-read:2-|"""),
                Arguments.of("a crashed write is not seen before it begins", NO, """
                                   |-write 1->
                        |-read:1-|"""),
                Arguments.of("a crashed read says nothing", YES, """
                        |-read:7->
                                    |-write 1-| |-read:1-|"""),
                Arguments.of("a value inside another's time", NO, """
                        |-write 1-|                          |-read:1-|
                                    |-write 2-||-read:2-|"""));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("examples")
    void zones_and_search_say_what_the_literature_says(
            String name, boolean isLinearizable, String drawing) throws Exception {
        List<Operation> operations = Histories.drawn(drawing);
        RegisterModel model = RegisterModel.single(Nil.NIL);
        Verdict byZones = LinearizabilityChecker.check(operations, model, Limits.DEFAULT);
        Verdict bySearch = LinearizabilityChecker.checkBySearch(operations, model, Limits.DEFAULT);
        Validity expected = isLinearizable ? Validity.VALID : Validity.INVALID;
        assertThat(byZones.validity()).as(byZones.toString()).isEqualTo(expected);
        assertThat(bySearch.validity()).as(bySearch.toString()).isEqualTo(expected);
        assertThat(byZones.facts().get("parts_by_zones")).isEqualTo(1L);
        assertThat(bySearch.facts().get("parts_by_zones")).isEqualTo(0L);
        assertThat(BruteForce.isLinearizable(operations, NaiveObject.SINGLE_REGISTER))
                .isEqualTo(isLinearizable);
        if (!isLinearizable) {
            // Both claim the smallest failing prefix, so they must name the same event.
            assertThat(byZones.anomalies().get(0).lastEventIndex())
                    .isEqualTo(bySearch.anomalies().get(0).lastEventIndex());
        }
    }

    @Test
    void a_write_that_was_read_and_then_fails_is_named_and_is_the_last_event() throws Exception {
        Anomaly anomaly = LinearizabilityChecker.check(
                        Operations.pair(new HistoryReader().readAll(new StringReader("""
                                {"process":0,"type":"invoke","f":"write","value":["x",3],"time":0}
                                {"process":1,"type":"invoke","f":"read","value":["x"],"time":1}
                                {"process":1,"type":"ok","f":"read","value":["x",3],"time":2}
                                {"process":0,"type":"fail","f":"write","value":["x",3],"time":3}
                                """))),
                        RegisterModel.keyed(),
                        Limits.DEFAULT)
                .anomalies()
                .get(0);
        assertThat(anomaly.lastEventIndex()).isEqualTo(3);
        assertThat(anomaly.explanation())
                .contains("all would fit:\n  process 0 write [x, 3]", "the first 4 events")
                .doesNotContain("nobody had asked");
    }

    /**
     * Forty compare-and-sets that fail at the very end, a write that is retried, and a plain stale
     * read.
     */
    @Test
    void operations_that_fail_late_or_are_retried_cost_no_steps_and_take_no_blame()
            throws Exception {
        StringBuilder text = new StringBuilder();
        String line = "{\"process\":%d,\"type\":\"%s\",\"f\":\"%s\",\"value\":%s,\"time\":0}\n";
        for (int i = 10; i < 50; i++) {
            text.append(line.formatted(i, "invoke", "cas", "[\"x\",[" + i + "," + (i + 1) + "]]"));
        }
        for (String row :
                List.of("fail write 5", "ok write 5", "ok write 6", "ok read 6", "ok read 5")) {
            String[] words = row.split(" ");
            String value = "[\"x\"," + words[2] + "]";
            text.append(line.formatted(
                    0, "invoke", words[1], words[1].equals("read") ? "[\"x\"]" : value));
            text.append(line.formatted(0, words[0], words[1], value));
        }
        for (int i = 10; i < 50; i++) {
            text.append(line.formatted(i, "fail", "cas", "[\"x\",[" + i + "," + (i + 1) + "]]"));
        }
        Verdict verdict = LinearizabilityChecker.check(
                Operations.pair(new HistoryReader().readAll(new StringReader(text.toString()))),
                RegisterModel.keyed(),
                Limits.DEFAULT);

        assertThat(verdict.facts()).containsEntry("steps", 0L);
        assertThat(verdict.anomalies().get(0).lastEventIndex()).isEqualTo(49);
        assertThat(verdict.anomalies().get(0).explanation()).doesNotContain("all would fit");
    }
}
