package io.biplane.gateway.live;

import io.biplane.gateway.console.ConsoleOutput;
import io.biplane.gateway.recording.SessionPlan;

import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;

/** What tests of sessions have in common. */
public final class Sessions {
    static final String SCENARIO = """
            scenario: somebody's session
            clusters:
              demo:
                nodes: 3
                storage: heap
                secure: false
                virtual_clusters: { demoapp: { ranges: 2 } }
            """;

    /** Ignores the prompt's output, and throws when something goes wrong. */
    public static final LiveSession.Listener SILENT = new LiveSession.Listener() {
        @Override
        public void console(ConsoleOutput output) {}

        @Override
        public void trouble(String text) {
            throw new IllegalStateException(text);
        }

        @Override
        public void failed(Throwable failure) {
            throw new IllegalStateException(failure);
        }
    };

    private Sessions() {}

    /** Three nodes, and no passwords. */
    public static SessionPlan plan(long seed) {
        return plan(seed, "");
    }

    /**
     * Three nodes, and no passwords.
     *
     * @param more lines of the scenario
     */
    static SessionPlan plan(long seed, String more) {
        return new SessionPlan("test", "", SCENARIO + more, seed, "demoapp", List.of());
    }

    /** Somebody who types a line and waits for its answer. */
    static final class Typist implements LiveSession.Listener {
        private final LinkedBlockingQueue<String> answers = new LinkedBlockingQueue<>();

        /** Also what goes wrong is an answer, so that nobody waits for ever. */
        String type(LiveSession session, String line) throws InterruptedException {
            session.type(line);
            return answers.take();
        }

        @Override
        public void console(ConsoleOutput output) {
            if (output.isLast()) {
                answers.add(output.text());
            }
        }

        @Override
        public void trouble(String text) {
            answers.add(text);
        }

        @Override
        public void failed(Throwable failure) {
            answers.add(failure.toString());
        }
    }
}
