package io.biplane.search.process;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * Runs a program in a process that does not outlive the one that started it. One that is killed
 * cannot end its children, which would go on writing into a folder that its successor resumes.
 */
public final class Dependent {
    /** Our choice: less than a successor takes to start. */
    private static final long POLL_MILLIS = 200;

    /** How often a parent looks whether it still wants its child. */
    private static final long WAIT_MILLIS = 100;

    private Dependent() {}

    /** A JVM {@link FreshJvm#likeThis like this one} that ends when this process does. */
    public static ProcessBuilder process(String program, List<String> arguments) {
        List<String> all =
                new ArrayList<>(List.of(String.valueOf(ProcessHandle.current().pid()), program));
        all.addAll(arguments);
        return FreshJvm.likeThis().process(Dependent.class.getName(), all);
    }

    /**
     * Waits for a child. Empty if it is given up, or this thread is interrupted; it still runs
     * then.
     *
     * @param isGivenUp is told the milliseconds so far. They are counted, so that a machine that
     *     sleeps uses none
     */
    public static OptionalInt exitCode(Process child, LongPredicate isGivenUp) {
        try {
            for (long waited = 0;
                    !child.waitFor(WAIT_MILLIS, TimeUnit.MILLISECONDS);
                    waited += WAIT_MILLIS) {
                if (isGivenUp.test(waited)) {
                    return OptionalInt.empty();
                }
            }
            return OptionalInt.of(child.exitValue());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return OptionalInt.empty();
        }
    }

    /** Takes the id of its parent, the name of a class with a {@code main}, and its arguments. */
    public static void main(String[] arguments) throws Throwable {
        Optional<Long> parent = Optional.of(Long.valueOf(arguments[0]));
        TimerTask look = new TimerTask() {
            @Override
            public void run() {
                // An orphan has another parent at once; the dead one may be listed for long.
                if (!ProcessHandle.current().parent().map(ProcessHandle::pid).equals(parent)) {
                    Runtime.getRuntime().halt(ExitCode.INTERRUPTED.number());
                }
            }
        };
        new Timer("biplane-parent", true).schedule(look, POLL_MILLIS, POLL_MILLIS);
        FreshJvm.runMain(arguments[1], Arrays.copyOfRange(arguments, 2, arguments.length));
    }
}
