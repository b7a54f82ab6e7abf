package io.biplane.storage.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Copies and deletes folders that hold no store: those of reports, and temporary ones. Nothing is
 * forced to the disk. A link is deleted, never followed.
 */
public final class FileTrees {
    private FileTrees() {}

    /** Deletes a folder with all that lies in it. */
    public static void delete(Path folder) throws IOException {
        deleteInside(folder);
        Files.delete(folder);
    }

    /** Copies a folder to where nothing is yet; a link is copied, never followed. */
    public static void copy(Path folder, Path to) throws IOException {
        List<Path> all;
        try (Stream<Path> walk = Files.walk(folder)) {
            all = walk.toList();
        }
        Files.createDirectories(to.toAbsolutePath().getParent());
        for (Path path : all) {
            Files.copy(path, to.resolve(folder.relativize(path)), LinkOption.NOFOLLOW_LINKS);
        }
    }

    /** Deletes all that lies in a folder, which stays. */
    public static void deleteInside(Path folder) throws IOException {
        List<Path> inside;
        try (Stream<Path> walk = Files.walk(folder)) {
            // The walk begins with the folder; in reverse, each comes after what it holds.
            inside = walk.skip(1).sorted(Comparator.reverseOrder()).toList();
        }
        for (Path path : inside) {
            Files.delete(path);
        }
    }
}
