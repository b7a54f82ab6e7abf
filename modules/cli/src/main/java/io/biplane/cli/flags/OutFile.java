package io.biplane.cli.flags;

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
        Path folder = file.toAbsolutePath().getParent();
        if (Files.isDirectory(file)
                || !Files.isDirectory(folder)
                || !Files.isWritable(Files.exists(file) ? file : folder)) {
            throw CommandFailure.usage("cannot write " + file + "; name another file with " + flag);
        }
        boolean isOfTheKind = file.toString().toLowerCase(Locale.ROOT).endsWith(suffix);
        if (!isOfTheKind && Files.isRegularFile(file) && file.toFile().length() > 0) {
            throw CommandFailure.usage(file + " is there already, and no " + suffix
                    + " file; name another with " + flag);
        }
    }
}
