package io.biplane.gateway.folder;

import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.files.FileReply;
import io.biplane.sqlserver.files.FileRequest;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.CopyOption;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** Carries file requests out in a folder of the real machine. */
public final class RealFolder {
    /** Starts the name of a file that is still being written. */
    private static final String PARTIAL = ".partial-";

    /** A file is held in memory and recorded whole. Our choice: far above a backup's files. */
    private static final long FILE_BYTES_MAX = 256L << 20;

    private final Path root;

    public RealFolder(Path root) {
        this.root = root.toAbsolutePath().normalize();
    }

    FileReply apply(FileRequest request) {
        try {
            return switch (request.operation()) {
                case READ -> read(resolve(request.path()));
                case WRITE ->
                    write(
                            resolve(request.path()),
                            request.content(),
                            StandardCopyOption.ATOMIC_MOVE);
                case WRITE_IF_ABSENT -> write(resolve(request.path()), request.content());
                case LIST -> list(request.path());
                case DELETE -> {
                    Files.deleteIfExists(resolve(request.path()));
                    yield FileReply.Status.DONE;
                }
            };
        } catch (IOException | UncheckedIOException | InvalidPathException failure) {
            return new FileReply.Failed(
                    failure.getClass().getSimpleName() + ": " + failure.getMessage(), false);
        }
    }

    /** The file of a relative path, whose existing part must lie in the folder. */
    private Path resolve(String path) throws IOException {
        Path file = root.resolve(path).normalize();
        Path existing = file;
        while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = existing.resolve("..").normalize();
        }
        if (!existing.toRealPath().startsWith(root.toRealPath())) {
            throw new FileSystemException(
                    path,
                    null,
                    "local file access to paths outside of external-io-dir is not allowed");
        }
        return file;
    }

    private static FileReply read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return FileReply.Status.MISSING;
        }
        return Files.size(file) > FILE_BYTES_MAX
                ? new FileReply.Failed(
                        "the file is larger than " + (FILE_BYTES_MAX >> 20) + " MiB", false)
                : new FileReply.Content(Bytes.wrap(Files.readAllBytes(file)));
    }

    /** Writes beside the file and renames, so that a killed demo leaves no partial file. */
    private static FileReply write(Path file, Bytes content, CopyOption... move)
            throws IOException {
        Path folder = Files.createDirectories(file.resolve("..").normalize());
        Path partial = Files.createTempFile(folder, PARTIAL, "");
        try {
            Files.write(
                    partial, content.array(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(partial, file, move);
            return FileReply.Status.DONE;
        } catch (FileAlreadyExistsException present) {
            return FileReply.Status.EXISTS;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private FileReply list(String prefix) throws IOException {
        String folderPath = prefix.substring(0, prefix.lastIndexOf('/') + 1);
        Path named = resolve(folderPath);
        if (!Files.isDirectory(named)) {
            return new FileReply.Paths(List.of());
        }
        Path folder = named.toRealPath();
        try (Stream<Path> files = Files.walk(folder)) {
            return new FileReply.Paths(files.filter(Files::isRegularFile)
                    .filter(file -> !String.valueOf(file.getFileName()).startsWith(PARTIAL))
                    .map(file -> folderPath
                            + folder.relativize(file).toString().replace(File.separatorChar, '/'))
                    .filter(path -> path.startsWith(prefix))
                    .sorted()
                    .toList());
        }
    }
}
