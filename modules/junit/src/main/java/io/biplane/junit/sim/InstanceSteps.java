package io.biplane.junit.sim;

import io.biplane.junit.shrink.TestTrace;
import io.biplane.runner.api.StepOutcome;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.timeline.InstanceFault;
import io.biplane.scenario.timeline.Remedy;
import io.biplane.testbed.tap.ConnectionFault;

import org.jspecify.annotations.NullMarked;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Begins the faults of instances as steps of the run's timeline, which carries them out. */
@NullMarked
final class InstanceSteps {
    private InstanceSteps() {}

    /** @param amount as in {@link InstanceFault} */
    static InstanceFault verb(InstanceFault.Kind kind, Instance<?> instance, double amount) {
        String by = switch (kind) {
            case KILL, POWER_OFF, RESTART, PAUSE, ISOLATE -> "";
            case SLOW_NETWORK, CLOCK_JUMP ->
                " by " + (amount < 0 ? "-" : "") + DurationText.print((long) Math.abs(amount));
            case CLOCK_SKEW ->
                " by " + BigDecimal.valueOf(amount).stripTrailingZeros().toPlainString() + "ppm";
        };
        return new InstanceFault(kind, instance.host(), amount, instance.name() + by);
    }

    /** The verb with the moment in its label. */
    static InstanceFault atCommit(InstanceFault verb, ConnectionFault.Kind moment) {
        String when = moment == ConnectionFault.Kind.BEFORE_COMMIT ? " before" : " after";
        return new InstanceFault(
                verb.kind(), verb.host(), verb.amount(), verb.detail() + when + " a commit");
    }

    /** Begins a step. It fires when the caller has waited for {@link TestTrace#STEP_NANOS}. */
    static Fault begin(RunningTest test, String id, InstanceFault verb, OptionalLong forNanos) {
        test.beginStep(id, verb, forNanos);
        // Another fault or the test's end may cut it short.
        Stream.of(StepOutcome.Ending.values()).forEach(ending -> test.run().excuse(id, ending));
        return new Begun(id, verb);
    }

    private record Begun(String id, InstanceFault verb) implements Fault {
        @Override
        public boolean isOver() {
            return RunningTest.here()
                            .run()
                            .window(id)
                            .filter(window -> window.untilNanos().isPresent())
                            .isPresent()
                    && !(verb.kind().ends() && Instances.here().on(verb.host()).isStarting());
        }

        @Override
        public void heal() {
            RunningTest test = RunningTest.here();
            if (test.run().window(id).isEmpty()) {
                test.awaitStep();
            }
            if (test.run().isInForce(id)) {
                test.beginStep(
                        test.trace().nextEnd(),
                        new Remedy.Heal(Optional.of(id)),
                        OptionalLong.empty());
                test.awaitStep();
            }
        }
    }
}
