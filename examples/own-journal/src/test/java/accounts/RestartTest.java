package accounts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;

/** The program itself, in a process of its own, which is killed. */
class RestartTest {
    @TempDir
    Path money;

    @Test
    void a_killed_process_leaves_what_it_confirmed() throws IOException, InterruptedException {
        Process first = start();
        try (BufferedReader answers = first.inputReader();
                PrintStream amounts = new PrintStream(first.getOutputStream(), true)) {
            assertEquals("Balance[cents=0, bookings=0]", answers.readLine());
            amounts.println(500);
            amounts.println(-120);
            assertEquals("Balance[cents=500, bookings=1]", answers.readLine());
            assertEquals("Balance[cents=380, bookings=2]", answers.readLine());
            first.destroyForcibly().waitFor();
        }
        Process second = start();
        second.outputWriter().close();
        try (BufferedReader answers = second.inputReader()) {
            assertEquals("Balance[cents=380, bookings=2]", answers.readLine());
        }
        assertEquals(0, second.waitFor());
    }

    private Process start() throws IOException {
        ProcessBuilder program = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@jvm.options",
                // It does not live for long.
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                // On a busy machine Akka would print a warning among the answers.
                "-Dakka.logger-startup-timeout=60s",
                "-cp",
                System.getProperty("java.class.path"),
                "accounts.Main",
                "anna");
        program.environment().put("ACCOUNTS", money.toString());
        return program.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }
}
