package io.biplane.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.gateway.console.ConsoleOutput;

import org.junit.jupiter.api.Test;

import java.time.Duration;

/** Without any patience, a line gets its answer only as long as the session works towards it. */
class AwaitedLinesTest {
    private AwaitedLines lines;
    private int waitCount;

    @Test
    void when_aRewindOutlastsThePatience_then_itsAnswerArrives() throws Exception {
        lines = new AwaitedLines(
                line -> 7,
                () -> {
                    if (++waitCount == 3) {
                        lines.add(new ConsoleOutput(7, "rewound", true, false));
                    }
                    return true;
                },
                Duration.ZERO);

        assertThat(lines.ask("\\time rewind 1s").answer()).isEqualTo("rewound");
    }

    @Test
    void when_aStatementHangs_then_theRequestEnds() {
        lines = new AwaitedLines(line -> 7, () -> ++waitCount < 3, Duration.ZERO);

        assertThatThrownBy(() -> lines.ask("SELECT 1")).hasMessageContaining("no answer within");
    }
}
