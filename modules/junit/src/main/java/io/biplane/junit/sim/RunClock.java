package io.biplane.junit.sim;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** The clock of the thread's run. */
final class RunClock implements SimClock {
    /** As often as the interface says. */
    static final long LOOK_NANOS = 10_000_000L;

    /**
     * Times that are those of a wait which goes on, or of no answer at all. They lie between what
     * has been waited so far and for ever, so a wait for a short one would be over at once.
     */
    static final class OpenTimes {
        private boolean wereAsked;
        private boolean areEndless;

        /** Whether the test, which asks for one, is told the longest that it may come to. */
        boolean ask() {
            wereAsked = true;
            return areEndless;
        }

        private boolean holdsEitherWay(BooleanSupplier condition) {
            boolean wereAskedOutside = wereAsked;
            wereAsked = false;
            boolean holds = condition.getAsBoolean();
            if (holds && wereAsked && !areEndless) {
                areEndless = true;
                try {
                    holds = condition.getAsBoolean();
                } catch (AssertionError onlyIfEndless) {
                    holds = false;
                } finally {
                    areEndless = false;
                }
            }
            wereAsked |= wereAskedOutside;
            return holds;
        }
    }

    @Override
    public Duration now() {
        return Duration.ofNanos(RunningTest.here().nowNanos());
    }

    @Override
    public void run(String duration) {
        RunningTest test = RunningTest.here();
        test.runUntil(test.nowNanos() + RunningTest.nanos(duration));
    }

    @Override
    public Await await(BooleanSupplier condition) {
        Runnable finish = RunningTest.here()
                .unfinished("await(…) alone waits for nothing: add .within(\"5s\")");
        return duration -> {
            finish.run();
            RunningTest test = RunningTest.here();
            test.claims().noteAwait();
            Duration from = now();
            Duration limit = Duration.ofNanos(RunningTest.nanos(duration));
            BooleanSupplier isSure = () -> test.openTimes().holdsEitherWay(condition);
            if (!test.runUntil(isSure, limit.toNanos(), LOOK_NANOS)) {
                throw new AssertionError("what was awaited from "
                        + seconds(from)
                        + " on had not come by "
                        + seconds(now()));
            }
            // A condition that sends a statement lets time pass itself.
            if (now().compareTo(from.plus(limit)) > 0) {
                throw new AssertionError("what was awaited from " + seconds(from)
                        + " on was seen at " + seconds(now()) + ", not within " + duration);
            }
        };
    }

    private static String seconds(Duration time) {
        return String.format(java.util.Locale.ROOT, "%.3fs", time.toNanos() / 1e9);
    }
}
