package io.biplane.runner.own;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Where classes of the user's come from: the class path of the process, as in a test, and what the
 * command is given beside it, since it has a fixed one.
 */
public final class UserClassPath {
    /** The variable of the environment that the launcher hands on. */
    static final String VARIABLE = "BIPLANE_CLASS_PATH";

    /** Folders and jars in the form of a class path. */
    private static final String GIVEN = System.getProperty("biplane.class.path", "");

    private static final ClassLoader LOADER = loader(entries());

    private UserClassPath() {}

    /** The folders and jars that the command was given; none in a test. */
    public static List<Path> entries() {
        return GIVEN.isBlank()
                ? List.of()
                : List.of(GIVEN.split(File.pathSeparator)).stream()
                        .filter(entry -> !entry.isBlank())
                        .map(Path::of)
                        .toList();
    }

    /** What to do about a class that is not found. */
    static String remedy() {
        return GIVEN.isBlank()
                ? "name it with its package, as in 'shop.TicketSales'; a command finds it by "
                        + VARIABLE + "=target/test-classes: docs/chaos-tests.md"
                : "name it with its package, as in 'shop.TicketSales', and see that it is compiled: "
                        + VARIABLE + " is '" + GIVEN + "'";
    }

    static ClassLoader loader() {
        return LOADER;
    }

    /** Biplane's own classes come first, so that a user's copy of them is no other type. */
    static ClassLoader loader(List<Path> entries) {
        ClassLoader own = UserClassPath.class.getClassLoader();
        if (entries.isEmpty()) {
            return own;
        }
        List<URL> urls = new ArrayList<>();
        for (Path entry : entries) {
            try {
                urls.add(entry.toUri().toURL());
            } catch (MalformedURLException impossible) {
                throw new IllegalStateException("a file has an address", impossible);
            }
        }
        ClassLoader users = new URLClassLoader("user", urls.toArray(new URL[0]), own);
        // As in a test: a checker that says 'assert' would hold of anything otherwise.
        users.setDefaultAssertionStatus(true);
        return users;
    }
}
