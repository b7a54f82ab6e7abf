package io.biplane.testbed.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.measure.Samples.Window;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.FaultWindow.Action;
import io.biplane.testbed.result.FaultWindow.Subject;
import io.biplane.testbed.result.Phase;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.OptionalLong;

/** When nothing was going on before a step fired. */
class PhasesTest {
    @Test
    void when_stepsOverlapOrTouch_then_noCalmIsBetweenThem() {
        List<FaultWindow> faults =
                List.of(moment(70), lasting(10, 40), lasting(20, 30), lasting(40, 50), moment(60));
        assertThat(Phases.calms(faults, 100))
                .containsExactly(new Window(0, 10), new Window(50, 60), new Window(60, 70));
    }

    @Test
    void when_aStepIsNeverComplete_then_noCalmFollows() {
        List<FaultWindow> faults = List.of(
                new FaultWindow(
                        "s",
                        new Action("kill", true, false, Subject.NODE),
                        "kill n1",
                        List.of(),
                        true,
                        10,
                        OptionalLong.empty(),
                        OptionalLong.empty()),
                moment(60));
        assertThat(Phases.calms(faults, 100)).containsExactly(new Window(0, 10));
    }

    @Test
    void when_aMomentTakesTime_then_itIsNoCalm() {
        FaultWindow finalize = new FaultWindow(
                "s",
                new Action("finalize", false, false, Subject.NODE),
                "finalize",
                List.of(),
                false,
                10,
                OptionalLong.of(30),
                OptionalLong.empty());
        assertThat(Phases.calms(List.of(finalize, moment(60)), 100))
                .containsExactly(new Window(0, 10), new Window(30, 60));
    }

    @Test
    void when_noStepFired_then_nothingIsCalledBefore() {
        assertThat(names(List.of(), 10)).containsExactly("warm-up", "after the warm-up");
        assertThat(names(List.of(), 0)).containsExactly("the whole run");
        assertThat(names(List.of(moment(60)), 10))
                .containsExactly("warm-up", "before", "after finalize");
    }

    @Test
    void when_theSameHappensAgain_then_itsPhasesAreNumbered() {
        assertThat(names(List.of(moment(20), moment(40), moment(60)), 0))
                .containsExactly(
                        "before", "after finalize", "after finalize (2)", "after finalize (3)");
    }

    private static List<String> names(List<FaultWindow> faults, long warmUp) {
        return Phases.of(faults, List.of(), new Window(warmUp, 100)).stream()
                .map(Phase::name)
                .toList();
    }

    private static FaultWindow lasting(long from, long until) {
        return new FaultWindow(
                "s",
                new Action("kill", true, false, Subject.NODE),
                "kill n1",
                List.of(),
                true,
                from,
                OptionalLong.of(until),
                OptionalLong.empty());
    }

    private static FaultWindow moment(long at) {
        return new FaultWindow(
                "s",
                new Action("finalize", false, false, Subject.NODE),
                "finalize",
                List.of(),
                false,
                at,
                OptionalLong.of(at),
                OptionalLong.empty());
    }
}
