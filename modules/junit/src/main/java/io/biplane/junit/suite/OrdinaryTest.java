package io.biplane.junit.suite;

import io.biplane.runner.api.ShellWord;

import org.junit.jupiter.api.extension.ExtensionContext;

/** A test method of the project, or one invocation of it. */
record OrdinaryTest(String id, Class<?> type, String method) {
    static OrdinaryTest of(ExtensionContext test) {
        return new OrdinaryTest(
                test.getUniqueId(),
                test.getRequiredTestClass(),
                test.getRequiredTestMethod().getName());
    }

    /** Whether Failsafe runs a class by default, and Surefire does not. */
    static boolean isOfFailsafe(String className) {
        return className.matches("(.*[./\\\\])?(IT[A-Z]\\w*|\\w*IT(Case)?)(\\$.*)?");
    }

    /** Such as {@code OrdersTest.pays}, or {@code OrdersTest.pays[2]}. */
    String name() {
        return type.getSimpleName() + "." + method
                + (id.matches(".*:#\\d+]") ? "[" + id.substring(id.lastIndexOf('#') + 1) : "");
    }

    String command(String point) {
        String selector = ShellWord.quoted(type.getName() + "#" + method);
        String run = System.getProperty("org.gradle.test.worker") != null
                ? "gradle test --tests " + ShellWord.quoted(type.getName() + "." + method)
                : (isOfFailsafe(type.getName())
                                ? "mvn verify -Dit.test=" + selector
                                        + " -Dfailsafe.failIfNoSpecifiedTests=false -Dtest=none"
                                : "mvn test -Dtest=" + selector)
                        + " -Dsurefire.failIfNoSpecifiedTests=false";
        return run + " -Dbiplane=every-commit -Dbiplane.point=" + point;
    }
}
