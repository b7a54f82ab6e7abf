package io.biplane.gateway.recording;

import io.biplane.kernel.host.DamagedStoreException;
import io.biplane.kernel.inbox.RecordedInput;
import io.biplane.kernel.record.AppendFile;
import io.biplane.kernel.record.FrameFile;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A session as its file has it.
 *
 * @param inputs in order, all of them before {@code end}
 * @param marks in order, at least one
 * @param firstPorts the SQL port of each cluster's first node; none in older recordings
 */
public record RecordedSession(
        SessionPlan plan,
        List<RecordedInput> inputs,
        List<Mark> marks,
        List<Integer> firstPorts,
        List<PasswordMatch> matches) {
    /** Begins every frame, hence every recording. Source: {@code kernel.record.Frame}. */
    private static final int MAGIC = 0x4250_5246;

    public RecordedSession {
        inputs = List.copyOf(inputs);
        marks = List.copyOf(marks);
        firstPorts = List.copyOf(firstPorts);
        matches = List.copyOf(matches);
    }

    /** How far the session is known. */
    public Mark end() {
        return marks.get(marks.size() - 1);
    }

    /** The same session with another history. */
    public RecordedSession with(List<RecordedInput> otherInputs, List<Mark> otherMarks) {
        return new RecordedSession(plan, otherInputs, otherMarks, firstPorts, matches);
    }

    /** Whether a file looks like a recording. */
    public static boolean isAt(Path file) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] begin = in.readNBytes(Integer.BYTES);
            return begin.length == Integer.BYTES && ByteBuffer.wrap(begin).getInt() == MAGIC;
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read " + file, unreadable);
        }
    }

    /** Whether a recording may be made there: nothing but another would be lost. */
    public static boolean mayReplace(Path file) {
        return !Files.exists(file)
                || Files.isRegularFile(file) && file.toFile().length() == 0
                || isAt(file);
    }

    /**
     * Reads a recording, also one whose writer was killed: then up to the last mark that is whole.
     *
     * @throws UnreadableRecording when it is none, is damaged, or has another format
     */
    public static RecordedSession read(Path file) {
        Builder session = new Builder();
        try {
            FrameFile.open(
                    file.toString(),
                    new Content(Files.readAllBytes(file)),
                    entry -> Entries.read(entry, session));
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read " + file, unreadable);
        } catch (DamagedStoreException damaged) {
            throw new UnreadableRecording(damaged.getMessage());
        }
        return session.build();
    }

    /** What was read; a torn end is cut off here and stays in the file. */
    private record Content(byte[] bytes) implements AppendFile {
        @Override
        public Optional<byte[]> content() {
            return Optional.of(bytes);
        }

        @Override
        public void append(byte[] more) {}

        @Override
        public void replace(byte[] other) {}
    }

    /** Puts entries together. */
    static final class Builder {
        private final List<SessionPlan> plans = new ArrayList<>();
        private final List<RecordedInput> inputs = new ArrayList<>();
        private final List<Mark> marks = new ArrayList<>();
        private final List<Integer> firstPorts = new ArrayList<>();
        private final List<PasswordMatch> matches = new ArrayList<>();
        /** Inputs before the last mark. */
        private int markedCount;

        void plan(SessionPlan read) {
            plans.add(read);
        }

        void mark(Mark read) {
            marks.add(read);
            markedCount = inputs.size();
        }

        void input(RecordedInput read) {
            inputs.add(read);
        }

        void firstPort(int read) {
            firstPorts.add(read);
        }

        void match(PasswordMatch read) {
            matches.add(read);
        }

        RecordedSession build() {
            if (plans.isEmpty() || marks.isEmpty()) {
                throw new UnreadableRecording("it ends before the session began");
            }
            return new RecordedSession(
                    plans.get(0), inputs.subList(0, markedCount), marks, firstPorts, matches);
        }
    }
}
