package io.biplane.bench.mutants;

import io.biplane.search.process.FreshJvm;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A virtual machine that answers as {@link Seeds} does, from this side. One job at a time. */
final class SeedProcess implements AutoCloseable {
    private final Process process;
    private final Path errors;
    private final Writer jobs;
    private final BufferedReader answers;

    /**
     * Starts one.
     *
     * @param flags go before the class path
     * @param errors file for what it says on standard error
     */
    SeedProcess(Class<?> main, List<String> flags, String classPath, Path errors)
            throws IOException {
        this.errors = errors;
        this.process = FreshJvm.plain()
                .withClassPath(classPath)
                .inheriting(flag -> flag.startsWith("--add-")
                        || flag.startsWith("-Dchronicle")
                        || flag.startsWith("--sun-misc-unsafe")
                        || flag.matches("-XX:.*(Tiered|Inline|HugePages|StackTrace).*"))
                .withFlags(List.of("-XX:+UseSerialGC", "-Xmx2g", "-Xmn1000m"))
                .withFlags(flags)
                .process(main.getName(), List.of())
                .redirectError(errors.toFile())
                .start();
        this.jobs = new OutputStreamWriter(process.getOutputStream(), StandardCharsets.UTF_8);
        this.answers = new BufferedReader(
                new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    }

    /**
     * Has a job done.
     *
     * @return what it printed; empty when the changed classes need a process of their own
     */
    Optional<List<String>> run(String job) throws IOException {
        jobs.write(job + "\n");
        jobs.flush();
        List<String> lines = new ArrayList<>();
        String line = answers.readLine();
        while (line != null && !line.equals(Seeds.END)) {
            lines.add(line);
            line = answers.readLine();
        }
        if (line == null) {
            throw new IOException("the process of the mutants has ended; see " + errors);
        }
        return lines.contains(Seeds.UNFIT) ? Optional.empty() : Optional.of(lines);
    }

    @Override
    public void close() {
        process.destroy();
    }
}
