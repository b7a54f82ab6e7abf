package io.biplane.search.store;

import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.ShellWord;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.testbed.result.Inspection;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The content of {@code replay.txt}: one line that can be pasted, with what identifies the run
 * behind a {@code #}.
 *
 * @param command what to type
 * @param file of the scenario
 * @param seed of the run
 * @param buildId that ran it
 * @param digests of the traces, one a variant
 * @param untilNanos of a run that was interrupted, how far each variant came; else empty
 */
public record ReplayLine(
        String command,
        String file,
        long seed,
        String buildId,
        List<String> digests,
        List<Long> untilNanos) {
    private static final String NAME = "replay.txt";

    private static final Pattern LINE = Pattern.compile(
            "(biplane replay (" + ShellWord.PATTERN
                    + ") .*?)\\s+# seed=(\\d+) build=(\\S+) trace=(\\S*)"
                    + "(?: until=([0-9]{1,18}(?:,[0-9]{1,18})*))?\\s*",
            Pattern.DOTALL);

    public ReplayLine {
        digests = List.copyOf(digests);
        untilNanos = List.copyOf(untilNanos);
    }

    /** Of a run that is over. */
    public static ReplayLine of(RunResult result) {
        RunHeader header = result.header();
        return new ReplayLine(
                header.replayCommand(),
                header.file(),
                header.first().seed(),
                header.buildId(),
                result.digests(),
                result.verdict() == RunVerdict.INTERRUPTED
                        ? result.variants().stream()
                                .map(variant -> variant.trace().endedAtNanos())
                                .toList()
                        : List.of());
    }

    /** Whether the user has ended the run before its time. */
    public boolean isInterrupted() {
        return !untilNanos.isEmpty();
    }

    /** Of one that was interrupted, for who is about to make it whole. */
    public Optional<String> interruption() {
        if (!isInterrupted()) {
            return Optional.empty();
        }
        // Variants are begun in order: those before the last may have come to their end.
        int begun = untilNanos.size();
        return Optional.of("was interrupted at " + DurationText.print(untilNanos.get(begun - 1))
                + (begun > 1 ? " of variant " + begun : "") + ", and is now made to its end");
    }

    /** What a run to the end has to repeat; nothing of one that was interrupted. */
    public List<String> wholeDigests() {
        return isInterrupted() ? List.of() : digests;
    }

    /** A request for one variant alone, which goes no further than that variant came. */
    public RunRequest asFarAsRecorded(RunRequest request, int variant) {
        return variant < untilNanos.size()
                ? request.inspecting(new Inspection(
                                Long.MAX_VALUE, untilNanos.get(variant), (at, number, event) -> {}))
                        .following(request.following())
                : request;
    }

    /** The flags that changed the scenario, as they were typed. */
    public List<String> overrides() {
        // The file's name may contain any text.
        String flags = command.replaceFirst(
                "^biplane replay (?:" + ShellWord.PATTERN + ") --seed \\d+", "");
        return flags.isBlank() ? List.of() : List.of(flags.strip());
    }

    /** The same as a process takes them: flags and values apart, without quotes. */
    public List<String> arguments() {
        return overrides().stream()
                .flatMap(flags ->
                        Pattern.compile(ShellWord.PATTERN).matcher(flags).results())
                .map(word -> ShellWord.read(word.group()))
                .toList();
    }

    /** Writes it into a run's folder. */
    public void write(RunFolder folder) throws IOException {
        String until = isInterrupted()
                ? untilNanos.stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(",", " until=", ""))
                : "";
        folder.write(
                NAME,
                command + "  # seed=" + seed + " build=" + buildId + " trace="
                        + String.join(",", digests) + until + "\n");
    }

    /** Reads it from a run's folder; empty when there is none, or it is not such a line. */
    public static Optional<ReplayLine> read(Path folder) throws IOException {
        Path file = folder.resolve(NAME);
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        Matcher line = LINE.matcher(Files.readString(file, StandardCharsets.UTF_8));
        return line.matches()
                ? Optional.of(new ReplayLine(
                        line.group(1),
                        ShellWord.read(line.group(2)),
                        Long.parseLong(line.group(3)),
                        line.group(4),
                        parts(line.group(5)).toList(),
                        parts(line.group(6)).map(Long::valueOf).toList()))
                : Optional.empty();
    }

    private static Stream<String> parts(String list) {
        return list == null || list.isEmpty() ? Stream.empty() : Arrays.stream(list.split(","));
    }
}
