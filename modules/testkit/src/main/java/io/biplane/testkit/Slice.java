package io.biplane.testkit;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The part of the long searches that a build runs. Its number is a checksum of the product's
 * sources and the bundled scenarios, unless {@code -Dslice=N} names one. The build id cannot serve:
 * it hashes the jars on a class path, which differ between modules and compilers.
 *
 * <p>Only tests tagged {@code slow} may use it, so that {@code mvn verify} stays fixed. As their
 * extension it adds to a failure the command that repeats it.
 */
@NullMarked
public final class Slice implements TestExecutionExceptionHandler {
    private static final Path ROOT = Path.of("..", "..");

    /** Leaves room to count up from the number within an {@code int}. */
    private static final int NUMBERS = 1_000_000_000;

    private static final int NUMBER =
            System.getProperty("slice") instanceof String named ? parse(named) : checksum();

    /** The slice's number, which is also the first of its seeds. */
    public static int number() {
        return NUMBER;
    }

    /** Up to {@code count} items of a list, whose order must be the same in every clone. */
    public static <T> List<T> sample(List<T> all, int count) {
        return new SplittableRandom(NUMBER)
                .ints(0, Math.max(1, all.size()))
                .distinct()
                .limit(Math.min(count, all.size()))
                .mapToObj(all::get)
                .toList();
    }

    @Override
    public void handleTestExecutionException(ExtensionContext test, Throwable failure) {
        throw new AssertionError(
                String.format(
                        Locale.ROOT,
                        "%s%nTo repeat: mvn test -Pthorough -pl modules/%s -am -Dslice=%d"
                                + " -Dtest='%s#%s' -Dsurefire.failIfNoSpecifiedTests=false",
                        failure,
                        Path.of("").toAbsolutePath().getFileName(),
                        NUMBER,
                        test.getRequiredTestClass().getSimpleName(),
                        test.getRequiredTestMethod().getName()),
                failure);
    }

    private static int parse(String named) {
        if (!named.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException(
                    "-Dslice takes a number of up to nine digits, not '" + named + "'");
        }
        return Integer.parseInt(named);
    }

    private static int checksum() {
        CRC32 sum = new CRC32();
        try (Stream<Path> modules = Files.list(ROOT.resolve("modules"))) {
            for (Path module : modules.sorted().toList()) {
                add(module.resolve("src/main"), sum);
            }
            add(ROOT.resolve("scenarios"), sum);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        return (int) (sum.getValue() % NUMBERS);
    }

    private static void add(Path folder, CRC32 sum) throws IOException {
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    sum.update(Files.readAllBytes(file));
                }
            }
        }
    }
}
