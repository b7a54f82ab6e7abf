package io.biplane.search.store;

import io.biplane.testbed.files.TextFile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * The folder of one run.
 *
 * @param root the store
 * @param path below it; exists
 */
public record RunFolder(Path root, Path path) {
    /** In the log, before the place at which an invariant or an exception has stopped the run. */
    public static final String STOPPED = "the run has stopped at ";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'", Locale.ROOT);

    /** A new folder, to which {@code current} points. */
    public static RunFolder create(Path root, String scenario, long seed, Instant now)
            throws IOException {
        return create(root, scenario, "s" + seed, now);
    }

    /** A new folder for something else than one run; its name ends with {@code what}. */
    public static RunFolder create(Path root, String scenario, String what, Instant now)
            throws IOException {
        RunFolder folder = prepare(root, scenario, what, now);
        folder.makeCurrent();
        return folder;
    }

    /** The same, but {@code current} stays what it is until {@link #makeCurrent}. */
    public static RunFolder prepare(Path root, String scenario, String what, Instant now)
            throws IOException {
        String base = TIME.format(now.atOffset(ZoneOffset.UTC)) + "-" + what;
        // The store's own links have these names.
        Path parent =
                root.resolve(scenario.matches("(?i)latest|current") ? scenario + "_" : scenario);
        Files.createDirectories(parent); // what it returns is absolute if it had to be made
        Path path = parent.resolve(base);
        for (int copy = 2; Files.exists(path); copy++) {
            path = parent.resolve(base + "-" + copy);
        }
        Files.createDirectory(path);
        return new RunFolder(root, path);
    }

    /** Lets {@code current} point here. */
    public void makeCurrent() throws IOException {
        link("current");
    }

    /** Lets {@code latest} point here, and puts the run into the store's list: it is complete. */
    public void complete(Instant now) throws IOException {
        link("latest");
        try {
            StoreIndex.write(root, path.getFileName().toString());
        } catch (IOException | UncheckedIOException unwritable) {
            // Another process may have removed a run meanwhile. The list is no part of this one.
            log(now, "the store's index.html was not written: " + unwritable);
        }
    }

    private void link(String name) throws IOException {
        Path target = root.relativize(path);
        Path link = root.resolve(name);
        try {
            // What is no link is somebody else's, and stays.
            if (Files.isSymbolicLink(link)) {
                Files.deleteIfExists(link);
            }
            Files.createSymbolicLink(link, target);
        } catch (UnsupportedOperationException | java.nio.file.FileSystemException noLinks) {
            TextFile.write(root.resolve(name + ".txt"), target + "\n");
        }
    }

    /**
     * A file of the folder by the name to tell people: {@code store/latest/report.html} where that
     * leads here.
     *
     * @param isAlone whether the command makes no other folder
     */
    public Path told(String name, boolean isAlone) {
        Path latest = root.resolve("latest");
        return (isAlone && Files.isSymbolicLink(latest) ? latest : path).resolve(name);
    }

    /** Writes a file of the folder. */
    public void write(String name, String text) throws IOException {
        TextFile.write(path.resolve(name), text);
    }

    /** Adds a line, with the wall-clock time, to {@code biplane.log}. */
    public void log(Instant now, String text) throws IOException {
        TextFile.write(
                path.resolve("biplane.log"),
                now + " " + text + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }
}
