package io.biplane.junit;

import io.biplane.base.random.Decision;
import io.biplane.base.random.Decisions;
import io.biplane.junit.actors.MessageLog;
import io.biplane.junit.actors.MildestDraws;
import io.biplane.junit.actors.SetEvents;
import io.biplane.junit.instance.TestBody;
import io.biplane.junit.instance.TestName;
import io.biplane.junit.sim.Claims;
import io.biplane.junit.sim.Injected;
import io.biplane.junit.sim.RunningTest;
import io.biplane.kernel.sim.Simulation;
import io.biplane.testbed.observe.MessageText;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs a test with actors of its own with one seed. They take their messages in a drawn order.
 *
 * @param claims of all seeds
 */
record ActorTrial(TestName test, TestBody body, Claims claims, long seed) {
    /** What no actor throws on purpose, unlike an illegal state or an exception of its own. */
    private static final List<Class<? extends Exception>> BUGS = List.of(
            NullPointerException.class,
            ClassCastException.class,
            IndexOutOfBoundsException.class,
            ArithmeticException.class);

    /** Our choice: three lines of a terminal. */
    private static final int WORDS_LENGTH_MAX = 240;

    /** @param folder where the messages are wanted, and a failure is told with mild draws */
    TrialResult run(Optional<Path> folder) {
        if (!Simulation.prepare()) {
            throw TestPlan.refused(
                    test,
                    "an ordinary actor system was asked earlier in this JVM, so replies would skip"
                            + " the simulated network; call Simulation.prepare() before that");
        }
        if (folder.isEmpty()) {
            return run(Decisions.off(), Optional.empty()).result();
        }
        Path all = folder.get().resolve("messages.txt");
        Ended whole = logged(Decisions.recording(stream -> true), all, "What happened");
        if (!whole.result().isBroken() || whole.result().isOfTestMistake()) {
            return whole.result();
        }
        List<Decision> mildest = MildestDraws.of(
                whole.outcome(),
                draws -> run(draws, Optional.empty()).outcome(),
                Injected.RANDOM_STREAM);
        Ended told = logged(
                Decisions.replaying(stream -> true, mildest),
                folder.get().resolve("mildest.txt"),
                "What happened, with the mildest random choices that still fail");
        // A test that depends on more than its seed may hold by now.
        return told.result().isBroken()
                ? told.result().with(otherWords(whole, told) + "\nof the whole seed  " + all)
                : whole.result();
    }

    /** Milder draws may fail at the same line for another reason. */
    private static String otherWords(Ended whole, Ended told) {
        return whole.words().equals(told.words())
                ? ""
                : "\nthe whole seed fails with  " + whole.words();
    }

    /**
     * A run that came to its end.
     *
     * @param steps tasks and events
     */
    private record Ended(TrialResult result, long steps, List<Decision> draws) {
        MildestDraws.Outcome outcome() {
            return new MildestDraws.Outcome(result.kind(), steps, draws);
        }

        /** What its failure says, on one line. */
        String words() {
            String words = result.origin().map(Throwable::getMessage).orElse("");
            String flat = MessageText.withoutIdentities(words).strip().replaceAll("\\s+", " ");
            return flat.length() > WORDS_LENGTH_MAX
                    ? flat.substring(0, WORDS_LENGTH_MAX) + "…"
                    : flat;
        }
    }

    private Ended logged(Decisions draws, Path file, String title) {
        try (MessageLog log = new MessageLog(file)) {
            Ended ended = run(draws, Optional.of(log));
            String story =
                    "\n\n" + title + "\n" + String.join("\n", log.last()) + "\n\nmessages  " + file;
            return new Ended(ended.result().with(story), ended.steps(), ended.draws());
        }
    }

    private Ended run(Decisions draws, Optional<MessageLog> log) {
        try (Simulation simulation = Simulation.builder()
                .seed(seed)
                .exploreInterleavings(true)
                .exploreArrivals(true)
                .stopOn(BUGS)
                .decisions(draws)
                .build()) {
            log.ifPresent(simulation.trace()::onEvent);
            List<Throwable> thrown = new ArrayList<>();
            Claims own = new Claims();
            SetEvents events = SetEvents.of(simulation, test.type());
            try {
                RunningTest.lead(simulation, own, body::run).ifPresent(thrown::add);
            } catch (RuntimeException crash) {
                thrown.add(0, crash);
            }
            if (thrown.isEmpty()) {
                own.noteTime(simulation.nowNanos() > 0).ifPresent(thrown::add);
            }
            simulation
                    .hosts()
                    .forEach(host -> host.stalledPaths()
                            .forEach((path, wasMet) ->
                                    own.add("there was an actor " + path + " to stall", wasMet)));
            events.claim(own);
            TrialResult result = thrown.isEmpty()
                    ? TrialResult.held(seed)
                    : TrialResult.thrown(test, seed, Optional.empty(), thrown.get(0));
            claims.addAll(own, result.skipped().isEmpty());
            return new Ended(result, simulation.eventCount(), draws.recorded());
        }
    }
}
