package io.biplane.cli.start;

import io.biplane.search.process.BuildId;
import io.biplane.storage.chronicle.GeneratedClasses;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Writes what makes the next start faster. Maven runs it once, when it has packed the jars, with
 * the command's class path.
 */
public final class StartFiles {
    private StartFiles() {}

    /**
     * Writes {@code generated.jar} and {@code build-id}.
     *
     * @param arguments the folder {@code start} beside the command's jar, and picocli's jar
     */
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        String classPath = System.getProperty("java.class.path", "");
        Files.createDirectories(folder);
        // Written apart: a command may be running from the jar, and reads classes until it ends.
        Path generated = folder.resolve("generated.new");
        Files.deleteIfExists(generated);
        GeneratedClasses.write(generated, classPath);
        int count = RenewedClasses.add(generated, Path.of(arguments[1]), "picocli");
        System.out.println(count + " classes of picocli renewed");
        Files.move(generated, folder.resolve("generated.jar"), StandardCopyOption.ATOMIC_MOVE);
        BuildId.remember(classPath);
    }
}
