package io.biplane.junit.sim;

import io.biplane.junit.instance.TestMistake;
import io.biplane.kernel.fault.HostFault;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.timeline.InstanceFault;
import io.biplane.scenario.timeline.InstanceFault.Kind;

import org.jspecify.annotations.NullMarked;

import java.util.OptionalLong;

/** Turns the calls of {@link InstanceFaults} into verbs. A subclass decides when they strike. */
@NullMarked
abstract class InstanceFaultCalls implements InstanceFaults {
    /** @param forNanos empty if it lasts until it is healed */
    abstract Fault inject(InstanceFault verb, OptionalLong forNanos);

    @Override
    public Fault kill(App<?> app) {
        return inject(InstanceSteps.verb(Kind.KILL, Instances.of(app), 0), OptionalLong.empty());
    }

    @Override
    public Fault kill(App<?> app, String duration) {
        return inject(InstanceSteps.verb(Kind.KILL, Instances.of(app), 0), lasting(duration));
    }

    @Override
    public Fault powerOff(App<?> app) {
        return inject(
                InstanceSteps.verb(Kind.POWER_OFF, Instances.of(app), 0), OptionalLong.empty());
    }

    @Override
    public Fault powerOff(App<?> app, String duration) {
        return inject(InstanceSteps.verb(Kind.POWER_OFF, Instances.of(app), 0), lasting(duration));
    }

    @Override
    public Fault pause(App<?> app) {
        return inject(InstanceSteps.verb(Kind.PAUSE, Instances.of(app), 0), OptionalLong.empty());
    }

    @Override
    public Fault pause(App<?> app, String duration) {
        return inject(InstanceSteps.verb(Kind.PAUSE, Instances.of(app), 0), lasting(duration));
    }

    @Override
    public Fault isolate(App<?> app) {
        return inject(InstanceSteps.verb(Kind.ISOLATE, Instances.of(app), 0), OptionalLong.empty());
    }

    @Override
    public Fault isolate(App<?> app, String duration) {
        return inject(InstanceSteps.verb(Kind.ISOLATE, Instances.of(app), 0), lasting(duration));
    }

    @Override
    public Fault slowNetwork(App<?> app, String delay) {
        return inject(slow(app, delay), OptionalLong.empty());
    }

    @Override
    public Fault slowNetwork(App<?> app, String delay, String duration) {
        return inject(slow(app, delay), lasting(duration));
    }

    @Override
    public Fault jumpClock(App<?> app, String by) {
        return inject(jump(app, by), OptionalLong.empty());
    }

    @Override
    public Fault jumpClock(App<?> app, String by, String duration) {
        return inject(jump(app, by), lasting(duration));
    }

    @Override
    public Fault skewClock(App<?> app, double ppm) {
        return inject(skew(app, ppm), OptionalLong.empty());
    }

    @Override
    public Fault skewClock(App<?> app, double ppm, String duration) {
        return inject(skew(app, ppm), lasting(duration));
    }

    @Override
    public Fault restart(App<?> app) {
        return inject(InstanceSteps.verb(Kind.RESTART, Instances.of(app), 0), OptionalLong.empty());
    }

    private static InstanceFault slow(App<?> app, String delay) {
        return InstanceSteps.verb(Kind.SLOW_NETWORK, Instances.of(app), positive(delay));
    }

    private static InstanceFault jump(App<?> app, String by) {
        long nanos = positive(by.replaceFirst("^[+-]", ""));
        return InstanceSteps.verb(
                Kind.CLOCK_JUMP, Instances.of(app), by.startsWith("-") ? -nanos : nanos);
    }

    private static InstanceFault skew(App<?> app, double ppm) {
        if (!(Math.abs(ppm) > 0 && Math.abs(ppm) < HostFault.DRIFT_PPM_LIMIT)) {
            throw RunningTest.mistake(new TestMistake("skewClock(" + app.name() + ", " + ppm
                    + "): pass parts per million, not 0 and below a million either way, such as"
                    + " 10_000 for a clock that runs 1 % fast"));
        }
        return InstanceSteps.verb(Kind.CLOCK_SKEW, Instances.of(app), ppm);
    }

    private static OptionalLong lasting(String duration) {
        return OptionalLong.of(positive(duration));
    }

    private static long positive(String duration) {
        long nanos = RunningTest.nanos(duration);
        if (nanos <= 0 || nanos > DurationText.NANOS_MAX) {
            throw RunningTest.mistake(new TestMistake("'" + duration + "' is out of range for a"
                    + " fault: pass more than 0s and at most "
                    + DurationText.print(DurationText.NANOS_MAX)));
        }
        return nanos;
    }
}
