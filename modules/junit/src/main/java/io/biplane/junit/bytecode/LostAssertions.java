package io.biplane.junit.bytecode;

import io.biplane.junit.bytecode.ClassCode.Kind;
import io.biplane.junit.bytecode.ClassCode.Reference;

import org.junit.jupiter.api.extension.ExtensionConfigurationException;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds assertions that cannot fail a test: a future keeps what its callback throws, and the test
 * drops that future.
 */
public final class LostAssertions {
    /** Whose methods throw; soft assertions collect, and are none of them. */
    private static final List<String> LIBRARIES = List.of(
            "org/junit/jupiter/api/Assertions",
            "org/junit/Assert",
            "org/assertj/core/api/Assertions",
            "org/assertj/core/api/BDDAssertions",
            "org/hamcrest/MatcherAssert",
            "com/google/common/truth/Truth");

    private LostAssertions() {}

    /**
     * Lets a test pass that has none.
     *
     * @throws ExtensionConfigurationException with file and line of each
     */
    public static void refuse(TestCode code) {
        List<String> places = code.references().stream()
                .filter(callback -> callback.kind() == Kind.DROPPED_CALLBACK)
                .flatMap(callback -> reachedBy(callback, code).stream()
                        .filter(reached -> asserts(reached, callback, code)))
                .map(Reference::place)
                .distinct()
                .toList();
        if (!places.isEmpty()) {
            throw new ExtensionConfigurationException(code.name()
                    + " asserts in the callback of a future that is never checked, so a failed"
                    + " assertion would go unnoticed:\n  " + String.join("\n  ", places)
                    + "\nKeep that future, await(future::isDone) and join() it; or use"
                    + " Expect.always, which fails a test from anywhere.");
        }
    }

    /** What it calls itself: a lambda that it makes may run anywhere. */
    private static List<Reference> reachedBy(Reference callback, TestCode code) {
        List<Reference> reached = new ArrayList<>(List.of(callback));
        Set<String> read = new TreeSet<>();
        for (int i = 0; i < reached.size(); i++) {
            Reference call = reached.get(i);
            if (read.add(call.owner() + "." + call.method())) {
                code.project().implementing(call.owner(), call.method()).stream()
                        .flatMap(type -> type.methods().get(call.method()).references().stream())
                        .filter(next -> !next.isHandle())
                        .forEach(reached::add);
            }
        }
        return reached;
    }

    /** An {@code assert} in the code that is tested is that code's own matter. */
    private static boolean asserts(Reference reached, Reference callback, TestCode code) {
        return LIBRARIES.contains(reached.owner())
                || reached.owner().equals("org/mockito/Mockito")
                        && reached.name().startsWith("verify")
                || reached.kind() == Kind.THROW
                        && reached.owner().equals("java/lang/AssertionError")
                        && code.isOfTheTest(callback.owner())
                        && reached.file().equals(callback.file());
    }
}
