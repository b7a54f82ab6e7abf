package io.biplane.search.process;

import io.biplane.testbed.files.WholeFile;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** A file that a command is told to write. */
public final class OutFile {

    private OutFile() {}

    /**
     * Finds out whether it may be written, before anything takes time.
     *
     * @param suffix of what is written, such as {@code .svg}; no other file is replaced
     * @throws CommandFailure when it may not
     */
    public static void check(String flag, Path file, String suffix) {
        requireWritable(flag, file);
        boolean isOfTheKind = file.toString().toLowerCase(Locale.ROOT).endsWith(suffix);
        if (!isOfTheKind && Files.isRegularFile(file) && file.toFile().length() > 0) {
            throw CommandFailure.usage(file + " is there already, and no " + suffix
                    + " file; name another with " + flag);
        }
    }

    /**
     * The same, whatever the file holds.
     *
     * @throws CommandFailure when it cannot be written
     */
    public static void requireWritable(String flag, Path file) {
        WholeFile.obstacle(file).ifPresent(why -> {
            throw CommandFailure.usage(
                    "cannot write " + file + ": " + why + "; name another file with " + flag);
        });
    }
}
