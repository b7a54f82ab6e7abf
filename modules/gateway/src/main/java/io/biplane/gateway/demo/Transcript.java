package io.biplane.gateway.demo;

import io.biplane.checker.history.Visible;
import io.biplane.gateway.console.ConsoleOutput;
import io.biplane.gateway.live.Replay;
import io.biplane.kernel.inbox.RecordedInput;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.border.BorderInput;
import io.biplane.testbed.border.BorderOutput;

import java.io.PrintStream;
import java.util.Locale;

/**
 * Shows a replayed session as it goes on: what was typed at its console and answered, and who came
 * and went at its sockets, each with its virtual time.
 */
final class Transcript {
    private final Replay replay;
    private final PrintStream out;

    private Transcript(Replay replay, PrintStream out) {
        this.replay = replay;
        this.out = out;
    }

    static void of(Replay replay, PrintStream out) {
        Transcript transcript = new Transcript(replay, out);
        replay.onInput(transcript::input);
        replay.onConsole(transcript::console);
        replay.onOutput(transcript::socket);
    }

    private void line(String text) {
        double seconds = (replay.simulation().nowNanos() - replay.zeroNanos()) / 1e9;
        out.print(String.format(Locale.ROOT, "%12.6fs  %s%n", seconds, text));
    }

    private void input(RecordedInput input) {
        if (input.payload() instanceof BorderInput.Connected connected) {
            String port =
                    connected.node() + (Border.isBalancer(connected.node()) ? "load balancer" : "");
            line("connection " + connected.connection() + " to " + port);
        } else if (input.payload() instanceof BorderInput.HungUp hungUp) {
            line("connection " + hungUp.connection() + " closed by the client");
        } else if (input.payload() instanceof String typed) {
            line("biplane> " + Visible.lines(typed));
        }
    }

    private void console(ConsoleOutput output) {
        Visible.lines(output.text()).lines().forEach(text -> out.print(text + "\n"));
    }

    private void socket(BorderOutput output) {
        if (output instanceof BorderOutput.Closed closed) {
            line("connection " + closed.connection()
                    + (closed.isReset() ? " reset" : " closed by the server"));
        }
    }
}
