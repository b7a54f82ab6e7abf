package io.biplane.gateway.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.gateway.console.Console;
import io.biplane.gateway.console.Tempo;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** A {@code \time run} is over when another pace is asked for. */
class TimeRunTest {
    private final List<String> answers = new ArrayList<>();

    private static void type(SessionWorld world, String line, long thenMillis) {
        world.simulation().inbox().submit(Console.CHANNEL, line);
        world.simulation().inbox().drain();
        world.simulation().runFor(thenMillis * 1_000_000);
    }

    @Test
    void when_aRunIsFollowedByAnotherOrByAPause_then_itIsAnsweredAtOnceAndNeverAgain() {
        try (SessionWorld world =
                new SessionWorld(Sessions.plan(1), SourceUris.NONE, (watch, homes) -> Tempo.NONE)) {
            world.console()
                    .onOutput(output -> answers.add(output.line() + " "
                            + output.text().replaceFirst("(\\.\\d)\\d+", "$1")));
            type(world, "\\time run 200ms", 100);
            type(world, "\\time run 500ms", 300);
            type(world, "\\time pause", 500);
        }

        assertThat(answers).containsExactly("1 0.1s, x1", "2 0.4s, paused", "3 0.4s, paused");
    }
}
