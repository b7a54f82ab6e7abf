package io.biplane.testbed.files;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/** Replaces a file so that a full disk, or the end of the process, leaves the old one. */
public final class WholeFile {
    private WholeFile() {}

    /** What a file is to hold. */
    @FunctionalInterface
    public interface Content {
        /** Writes all of it, the same each time; may close the writer. */
        void writeTo(Writer file) throws IOException;
    }

    /**
     * Why the file cannot be written, such as {@code permission denied}; empty when nothing that
     * can be known beforehand stands against it.
     */
    public static Optional<String> obstacle(Path file) {
        if (Files.isDirectory(file)) {
            return Optional.of("it is a folder");
        }
        Path folder = file.toAbsolutePath().getParent();
        if (!Files.isDirectory(folder)) {
            return Optional.of("there is no folder " + folder);
        }
        return Files.isWritable(Files.exists(file) ? file : folder)
                ? Optional.empty()
                : Optional.of("permission denied");
    }

    /** As {@link #write(Path, Content)}, of a text. */
    public static void write(Path file, CharSequence text) throws IOException {
        write(file, (Content) writer -> writer.append(text));
    }

    /**
     * Writes UTF-8 beside the file, and renames that. What cannot be replaced so is written to as
     * it is: a link, which may be {@code /dev/stdout}, a device or pipe, a file that is mounted,
     * and one in a folder that takes no other.
     *
     * @throws FileSystemException when it cannot be written; it names the file
     */
    public static void write(Path file, Content content) throws IOException {
        try {
            boolean isReplaced = Files.notExists(file, LinkOption.NOFOLLOW_LINKS)
                    || Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                            && Files.isWritable(file.toAbsolutePath().getParent());
            if (isReplaced) {
                replace(file, content);
            } else {
                fill(file, content);
            }
        } catch (IOException failed) {
            throw named(file, failed);
        }
    }

    /** A full disk is told without a name, all else with that of the file beside it. */
    private static FileSystemException named(Path file, IOException failed) {
        String name = file.toString();
        FileSystemException named;
        if (failed instanceof NoSuchFileException) {
            named = new NoSuchFileException(name);
        } else if (failed instanceof AccessDeniedException) {
            named = new AccessDeniedException(name);
        } else {
            named = new FileSystemException(
                    name,
                    null,
                    failed instanceof FileSystemException other
                            ? other.getReason()
                            : failed.getMessage());
        }
        named.initCause(failed);
        return named;
    }

    private static void fill(Path file, Content content) throws IOException {
        try (Writer writer = TextFile.open(file)) {
            content.writeTo(writer);
        }
    }

    private static void replace(Path file, Content content) throws IOException {
        Path beside = file.resolveSibling("." + file.getFileName() + ".new");
        try {
            fill(beside, content);
            try {
                Files.move(
                        beside,
                        file,
                        StandardCopyOption.ATOMIC_MOVE,
                        StandardCopyOption.REPLACE_EXISTING);
            } catch (FileSystemException mounted) {
                fill(file, content);
            }
        } finally {
            Files.deleteIfExists(beside);
        }
    }
}
