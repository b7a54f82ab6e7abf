package io.biplane.storage.file;

import static java.nio.charset.StandardCharsets.US_ASCII;

import org.jspecify.annotations.NullMarked;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The numbers of the files that an {@link EntryLog} needs, kept in {@code NAME.manifest}. The log
 * files alone cannot show that the first or the last of them is missing.
 *
 * <p>A file is listed after it is durable and before it gets a record. It is unlisted before it is
 * deleted. A crash can therefore leave an unlisted file, but never a listed file that is missing.
 *
 * @param first number of the oldest file
 * @param last number of the newest file; all between the two exist
 */
@NullMarked
record LogManifest(long first, long last) {
    private static final String FORMAT = "biplane-log-1";
    private static final Pattern TEXT =
            Pattern.compile(FORMAT + "\n([0-9]{1,18})\n([0-9]{1,18})\n");

    /** Empty for a new log, and for one from a release that wrote no manifest. */
    static Optional<LogManifest> read(FileCalls calls, Path path) {
        return new ForcedFile(calls, path).content().map(content -> parse(content, path));
    }

    private static LogManifest parse(byte[] content, Path path) {
        Matcher text = TEXT.matcher(new String(content, US_ASCII));
        if (!text.matches()) {
            throw new IllegalStateException(path + " is not in the format " + FORMAT
                    + "; restore it, or delete it to open the log files that are there");
        }
        return new LogManifest(Long.parseLong(text.group(1)), Long.parseLong(text.group(2)));
    }

    /** The smallest manifest that also lists {@code number}. */
    LogManifest including(long number) {
        return new LogManifest(Math.min(first, number), Math.max(last, number));
    }

    /** Replaces the file atomically and durably. */
    void write(FileCalls calls, Path path) {
        new ForcedFile(calls, path)
                .replace((FORMAT + "\n" + first + "\n" + last + "\n").getBytes(US_ASCII));
    }
}
