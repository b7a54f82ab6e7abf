package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.SimClock;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.Step;
import io.biplane.testbed.workload.Workload;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

/** A test whose run is stopped from within has a story and a report like any that fails. */
public class StoppedRunTest {
    @TempDir
    Path folder;

    /** Has nothing to do after some operations of a client. */
    public static final class Short implements Workload {
        @Override
        public List<String> schema() {
            return List.of();
        }

        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            if (number == 30) {
                throw new IllegalStateException("nothing is left to ask");
            }
            return ClientOperation.oneByOne(
                    "ask", number, new Step.Statement("SELECT 1", List.of(), Step.Result::new));
        }
    }

    static class Asking {
        @BiplaneTest(seeds = 1)
        @Clients(Short.class)
        void test(Chaos chaos, SimClock clock) {
            chaos.inject("pause: n2, for: 10ms");
            clock.run("30s");
        }
    }

    @Test
    void what_went_before_is_told_and_reported() {
        String message = Launched.run(Asking.class, folder, "biplane.shrink", "0")
                .messages()
                .get(0);

        assertThat(message)
                .containsSubsequence("nothing is left to ask", "What happened", "pause n2");
        Path report = Path.of(message.replaceAll("(?s).*\nreport  (.*)\n", "$1"));
        assertThat(report).content().contains("nothing is left to ask");
        assertThat(report.resolveSibling("history.jsonl")).content().contains("\"ask\"");
    }
}
