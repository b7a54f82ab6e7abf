package io.biplane.testbed.verdict.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.checker.history.Nil;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.history.HistoryEvent.Type;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.verdict.Finding;
import io.biplane.testbed.verdict.SpanCounts;
import io.biplane.testbed.workload.RecordsWorkload;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

/** Each rule is shown to pass, to fail, and not to judge what ran while the table was replaced. */
class RecordsCheckTest {
    private static final List<Long> KEYS = List.of(1L, 2L, 3L);

    private final List<HistoryEvent> events = new ArrayList<>();

    private void event(long process, Type type, String f, Object value) {
        long at = events.size() * 1_000_000L;
        events.add(new HistoryEvent(at, process, type, f, value, "n1", "main", "r", "", at));
    }

    private void ran(String f, Object asked, Object told) {
        event(0, Type.INVOKE, f, asked);
        event(0, Type.OK, f, told);
    }

    private static List<Object> row(long key, String value) {
        return List.of(key, RecordsWorkload.labelOf(value), value);
    }

    private Finding found() {
        return RecordsCheck.check(events, KEYS);
    }

    private void isBroken(String why) {
        Finding finding = found();
        assertThat(finding.detail()).contains(why);
        assertThat(finding.outcome()).isEqualTo(Outcome.BROKEN);
        assertThat(finding.witnesses()).isNotEmpty();
    }

    @Test
    void when_rowsComeAndGoAndAreReadAsTheyAre_then_itHolds() {
        ran("insert", List.of(1L, "0-1"), List.of(1L, "0-1"));
        ran("insert", List.of(1L, "0-2"), List.of(1L));
        ran("scan", List.of(1L, 2L), List.of(row(1, "0-1")));
        ran("update", List.of(1L, "0-3"), List.of(1L, "0-3"));
        ran("delete", List.of(1L), List.of(1L, "0-3"));
        ran("update", List.of(1L, "0-4"), List.of(1L));
        ran("read", List.of(1L), List.of());
        assertThat(found().detail())
                .isEqualTo("2 reads, and 0 replacements of the table, fit the changes of each row");
        assertThat(found().outcome()).isEqualTo(Outcome.HELD);
    }

    /** Thirty reads of rows, and twelve at a time. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void when_rowsAreTooManyToBeJudgedAtOnce_then_eachIsJudgedAllTheSame(long lost) {
        KEYS.forEach(key -> ran("insert", List.of(key, "0-" + key), List.of(key, "0-" + key)));
        List<List<Object>> rows = KEYS.stream().map(key -> row(key, "0-" + key)).toList();
        for (int i = 0; i < 10; i++) {
            ran("scan", List.of(1L, 3L), rows);
        }
        assertThat(RecordsCheck.check(events, KEYS, 12)).isEqualTo(found());
        assertThat(found().outcome()).isEqualTo(Outcome.HELD);
        assertThat(RecordsCheck.check(events, KEYS, 5).outcome()).isEqualTo(Outcome.UNKNOWN);

        ran(
                "scan",
                List.of(1L, 3L),
                rows.stream().filter(row -> !row.get(0).equals(lost)).toList());

        assertThat(RecordsCheck.check(events, KEYS, 12).detail())
                .startsWith("row " + lost + ": there is no order");
    }

    @Test
    void when_nothingWasRead_then_nobodyKnows() {
        ran("insert", List.of(1L, "0-1"), List.of(1L, "0-1"));
        assertThat(found().outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    /** The second is wrong by itself, which is seen before any order is sought. */
    @Test
    void when_twoThingsAreWrong_then_theEarlierIsToldThoughNothingWasReadByThen() {
        ran("insert", List.of(1L, "0-1"), List.of(1L, "0-1"));
        ran("insert", List.of(1L, "0-2"), List.of(1L, "0-2"));
        ran("scan", List.of(2L, 3L), List.of(row(1, "0-2")));

        isBroken("row 1: there is no order");
        assertThat(found().atNanos()).hasValue(3_000_000L);
        assertThat(found().signature()).isEqualTo("a row's changes and reads fit no order");
    }

    @Test
    void when_twoInsertsOfOneKeySucceed_then_theSecondHasReplacedARow() {
        ran("insert", List.of(1L, "0-1"), List.of(1L, "0-1"));
        ran("insert", List.of(1L, "0-2"), List.of(1L, "0-2"));
        ran("read", List.of(1L), List.of(row(1, "0-2")));
        isBroken("row 1: there is no order in which all of this is true: insert of 0-1 (0 to 1 ms);"
                + " insert of 0-2 (2 to 3 ms)");
    }

    @Test
    void when_aDeletedRowIsBack_then_itIsBroken() {
        ran("insert", List.of(2L, "0-1"), List.of(2L, "0-1"));
        ran("delete", List.of(2L), List.of(2L, "0-1"));
        ran("scan", List.of(1L, 3L), List.of(row(2, "0-1")));
        isBroken("row 2: there is no order");
    }

    @Test
    void when_aScanLacksARowOrShowsOneBesideItsSpan_then_itIsBroken() {
        ran("insert", List.of(2L, "0-1"), List.of(2L, "0-1"));
        ran("scan", List.of(1L, 3L), List.of());
        isBroken("there was no row");
        events.clear();
        ran("insert", List.of(3L, "0-1"), List.of(3L, "0-1"));
        ran("scan", List.of(1L, 2L), List.of(row(3, "0-1")));
        isBroken("rows 1 to 2 were asked for, and row 3 came");
    }

    @Test
    void when_aScanGivesItsRowsInAnotherOrderThanItAskedFor_then_itIsBroken() {
        List<Object> falling = List.of(row(2, "0-2"), row(1, "0-1"));
        ran("insert", List.of(1L, "0-1"), List.of(1L, "0-1"));
        ran("insert", List.of(2L, "0-2"), List.of(2L, "0-2"));
        ran("scan", List.of(1L, "descending", 3L), falling);
        ran("scan", List.of(1L, 3L), falling);
        assertThat(found().outcome()).isEqualTo(Outcome.HELD);
        ran("scan", List.of(1L, "ascending", 3L), falling);
        isBroken("in ascending order, and row 1 came behind row 2");
    }

    @Test
    void when_columnsOfTwoWritesStandInOneRow_then_itIsBroken() {
        ran("insert", List.of(1L, "0-1"), List.of(1L, "0-1"));
        ran("read", List.of(1L), List.of(List.of(1L, "label-2", "0-1")));
        isBroken("row 1 (label-2, 0-1): its columns were never written together");
    }

    @Test
    void when_theIndexAndTheTableDisagree_then_itIsBroken() {
        ran("insert", List.of(1L, "0-1"), List.of(1L, "0-1"));
        List<Object> all = List.of(row(1, "0-1"));
        ran("lookup", "label-1", List.of("label-1", List.of(), all));
        isBroken("the table has row 1 (label-1, 0-1), and the index at the same instant does not");
        events.clear();
        ran("insert", List.of(1L, "0-1"), List.of(1L, "0-1"));
        ran("update", List.of(1L, "0-2"), List.of(1L, "0-2"));
        all = List.of(row(1, "0-2"));
        ran("lookup", "label-1", List.of("label-1", List.of(row(1, "0-1")), all));
        isBroken("the index shows row 1 (label-1, 0-1) for label-1, and the table");
    }

    @Test
    void when_aTransactionDoesNotSeeWhatItDid_then_itIsBroken() {
        List<Object> asked = List.of(1L, 2L, "0-2");
        ran("replace", asked, List.of(1L, 2L, "0-2", List.of(row(2, "0-1")), List.of()));
        isBroken("a transaction deleted row 2 and then still saw it");
        events.clear();
        ran("replace", asked, List.of(1L, 2L, "0-2", List.of(), List.of()));
        isBroken("a transaction inserted row 1 (label-2, 0-2)");
    }

    @Test
    void when_theTableIsReplaced_then_itsRowsAreGone_andWhatRanMeanwhileIsNotJudged() {
        ran("insert", List.of(1L, "0-1"), List.of(1L, "0-1"));
        event(1, Type.INVOKE, "ddl", "table");
        ran("read", List.of(1L), List.of());
        ran("read", List.of(1L), List.of(row(1, "0-1")));
        event(1, Type.OK, "ddl", "table");
        ran("read", List.of(1L), List.of());
        assertThat(found().outcome()).isEqualTo(Outcome.HELD);
        ran("read", List.of(1L), List.of(row(1, "0-1")));
        isBroken("row 1: there is no order in which all of this is true");
    }

    @Test
    void when_nobodyKnowsWhetherTheTableWasReplaced_then_nothingIsJudgedUntilOneCertainlyWas() {
        ran("insert", List.of(1L, "0-1"), List.of(1L, "0-1"));
        event(1, Type.INVOKE, "ddl", "table");
        event(1, Type.INFO, "ddl", "table");
        ran("read", List.of(1L), List.of());
        ran("read", List.of(1L), List.of(row(1, "0-1")));
        assertThat(found().outcome()).isEqualTo(Outcome.UNKNOWN);
        ran("ddl", "table", "table");
        ran("read", List.of(1L), List.of());
        assertThat(found().outcome()).isEqualTo(Outcome.HELD);
    }

    @Test
    void when_anUnknownReplacementIsLongOver_then_itExcusesNoLoss() {
        event(1, Type.INVOKE, "ddl", "table");
        event(1, Type.INFO, "ddl", "table");
        ran("ddl", "table", "table");
        ran("insert", List.of(1L, "0-1"), List.of(1L, "0-1"));
        ran("read-final", List.of(), List.of());

        isBroken("row 1: there is no order");
    }

    @Test
    void when_nobodyHasWrittenARow_then_neitherAReplacementNorAStrangeKeyExcusesIt() {
        ran("read-final", List.of(), List.of(row(42, "9-9")));
        isBroken("row 42 (" + RecordsWorkload.labelOf("9-9")
                + ", 9-9) was read, and nobody had written it");

        events.clear();
        ran("insert", List.of(1L, "0-1"), List.of(1L, "0-1"));
        event(1, Type.INVOKE, "ddl", "table");
        event(1, Type.INFO, "ddl", "table");
        ran("read", List.of(1L), List.of(row(1, "9-9")));
        isBroken("was read, and nobody had written it");
    }

    @Test
    void when_theTableIsMissingOrAColumnIsNull_then_itIsBroken() {
        ran("lookup", "label-1", List.of());
        isBroken("lookup found no table, though none was being replaced");

        events.clear();
        ran("read", List.of(1L), List.of(List.of(1L, "label-1", Nil.NIL)));
        isBroken("its columns were never written together");
    }

    @Test
    void when_aWriteHasFailed_then_noCountMaySeeItsRow() {
        event(0, Type.INVOKE, "write", List.of(1L, "a"));
        event(0, Type.FAIL, "write", List.of(1L, "a"));
        ran("span", List.of(), 1L);

        assertThat(SpanCounts.check(events).detail()).contains("only 0 can have been written");
    }

    /** Its client tries again, or its {@code DROP} is late. */
    @Test
    void when_anUnknownReplacementMayOutlastACertainOne_then_itStillExcuses() {
        event(1, Type.INVOKE, "ddl", "table");
        ran("ddl", "table", "table");
        ran("insert", List.of(1L, "0-1"), List.of(1L, "0-1"));
        event(1, Type.INFO, "ddl", "table");
        ran("read", List.of(1L), List.of());
        assertThat(found().outcome()).isEqualTo(Outcome.UNKNOWN);

        events.clear();
        event(1, Type.INVOKE, "ddl", RecordsWorkload.STEP_BY_STEP);
        event(1, Type.INFO, "ddl", RecordsWorkload.STEP_BY_STEP);
        ran("ddl", "table", "table");
        ran("insert", List.of(1L, "0-1"), List.of(1L, "0-1"));
        ran("update", List.of(1L, "0-2"), List.of());
        ran("read", List.of(1L), List.of());
        assertThat(found().outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void when_anUnknownReplacementOverlapsTheFinalRead_then_onlyIntactRowsPass() {
        ran("insert", List.of(1L, "0-1"), List.of(1L, "0-1"));
        ran("read", List.of(1L), List.of(row(1, "0-1")));
        event(1, Type.INVOKE, "ddl", "table");
        event(1, Type.INFO, "ddl", "table");
        ran("read-final", List.of(), List.of(row(1, "0-1")));
        assertThat(found().outcome()).isEqualTo(Outcome.HELD);

        ran("read-final", List.of(), List.of());
        assertThat(found().outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(found().detail()).contains("cannot tell a lost row from a replaced table");
    }

    @Test
    void when_onlyALateDropExplainsAMissingRow_then_theVerdictIsInconclusive() {
        event(1, Type.INVOKE, "ddl", RecordsWorkload.STEP_BY_STEP);
        event(1, Type.INFO, "ddl", RecordsWorkload.STEP_BY_STEP);
        ran("ddl", "table", "table");
        ran("insert", List.of(1L, "0-1"), List.of(1L, "0-1"));
        ran("read", List.of(1L), List.of(row(1, "0-1")));
        assertThat(found().outcome()).isEqualTo(Outcome.HELD);

        ran("read-final", List.of(), List.of());
        assertThat(found().outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void when_onlyADeleteDuringAnEarlierReplacementExplainsAMissingRow_then_itDoesNotPass() {
        ran("insert", List.of(1L, "0-1"), List.of(1L, "0-1"));
        event(1, Type.INVOKE, "ddl", "table");
        ran("delete", List.of(1L), List.of(1L, "0-1"));
        event(1, Type.OK, "ddl", "table");
        ran("insert", List.of(1L, "0-2"), List.of(1L, "0-2"));
        ran("read-final", List.of(), List.of());
        assertThat(found().outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    /** Servers learn of the new table one after another: the later write went to the old one. */
    @Test
    void when_changesDuringAReplacementMeetEitherTable_then_itHolds() {
        ran("insert", List.of(1L, "0-1"), List.of(1L, "0-1"));
        event(1, Type.INVOKE, "ddl", "table");
        ran("insert", List.of(1L, "0-2"), List.of(1L, "0-2"));
        ran("update", List.of(1L, "0-3"), List.of(1L, "0-3"));
        ran("insert", List.of(1L, "0-4"), List.of(1L));
        event(1, Type.OK, "ddl", "table");
        ran("read-final", List.of(), List.of(row(1, "0-2")));
        assertThat(found().outcome()).isEqualTo(Outcome.HELD);
    }

    @Test
    void when_noReplacementIsEverAnswered_then_nothingIsKnown() {
        ran("read", List.of(1L), List.of());
        for (int process = 1; process <= 5; process++) {
            event(process, Type.INVOKE, "ddl", "table");
            event(process, Type.INFO, "ddl", "table");
            ran("read", List.of(1L), List.of());
        }
        assertThat(found().outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(found().detail()).startsWith("none of 5 replacements");
    }
}
