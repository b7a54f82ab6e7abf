package io.biplane.junit.seeds;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.platform.commons.JUnitException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** A seed's report, as tools that show tests find it. */
public final class Attachment {
    /** Of the entry that names the folder; of the folder that is attached. */
    private static final String ENTRY = "biplane.report";

    private static final String FOLDER = "biplane";

    private Attachment() {}

    /**
     * Attaches a folder to the test that runs. JUnit can since 5.12, where its launcher has a place
     * for such folders; else an entry with the path tells of it.
     */
    public static void publish(ExtensionContext context, Path report) {
        if (!takesFolders() || !isAttached(context, report)) {
            context.publishReportEntry(ENTRY, report.toString());
        }
    }

    private static boolean takesFolders() {
        return Arrays.stream(ExtensionContext.class.getMethods())
                .anyMatch(method -> method.getName().equals("publishDirectory")
                        && List.of(method.getParameterTypes())
                                .equals(List.of(String.class, ThrowingConsumer.class)));
    }

    private static boolean isAttached(ExtensionContext context, Path report) {
        try {
            context.publishDirectory(FOLDER, attached -> link(report, attached));
            return true;
        } catch (JUnitException noPlace) {
            return false;
        }
    }

    /** The same files under another name take no room; a copy does, where there are no links. */
    private static void link(Path from, Path to) throws IOException {
        Folders.makeEmpty(to);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path target = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                    continue;
                }
                try {
                    Files.createLink(target, file);
                } catch (UnsupportedOperationException | IOException noLinks) {
                    Files.copy(file, target);
                }
            }
        }
    }
}
