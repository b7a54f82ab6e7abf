package io.biplane.cli;

import io.biplane.cli.swarm.RepeatedRuns;
import io.biplane.search.process.Dependent;
import io.biplane.search.shrink.FreshRun;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * Stands in for a process that confirms or repeats runs. It runs the same program in this JVM, with
 * the real engine and an environment of its own, and has ended when it is returned.
 */
final class InProcessChild extends Process {
    private final int exitCode;

    private InProcessChild(int exitCode) {
        this.exitCode = exitCode;
    }

    /** @param child made by {@link Dependent#process}, with its output redirected to a file */
    static Process run(ProcessBuilder child) throws IOException {
        List<String> command = child.command();
        // The parent's process id comes first.
        int programAt = command.indexOf(Dependent.class.getName()) + 2;
        String program = command.get(programAt);
        List<String> arguments = command.subList(programAt + 1, command.size());
        Session session = new Session();
        int exitCode = 0;
        try (PrintStream out =
                new PrintStream(child.redirectOutput().file(), StandardCharsets.UTF_8)) {
            if (program.equals(Main.class.getName())) {
                exitCode = session.run(arguments.toArray(String[]::new));
            } else if (program.equals(Repeating.class.getName())) {
                new RepeatedRuns(Path.of(arguments.get(0)), Path.of(arguments.get(1)))
                        .make(session.environment(), Integer.parseInt(arguments.get(2)));
            } else if (program.equals(FreshRun.class.getName())) {
                FreshRun.print(arguments, out);
            } else {
                throw new IllegalArgumentException("no stand-in for " + program);
            }
            out.print(session.out() + session.err());
        }
        return new InProcessChild(exitCode);
    }

    @Override
    public int exitValue() {
        return exitCode;
    }

    @Override
    public int waitFor() {
        return exitCode;
    }

    @Override
    public void destroy() {}

    @Override
    public OutputStream getOutputStream() {
        return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
        return InputStream.nullInputStream();
    }

    @Override
    public InputStream getErrorStream() {
        return InputStream.nullInputStream();
    }
}
