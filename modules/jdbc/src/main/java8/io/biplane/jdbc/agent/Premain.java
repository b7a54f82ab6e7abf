package io.biplane.jdbc.agent;

import java.lang.instrument.Instrumentation;

/** The entry of the agent's jar. It is compiled for Java 8, so that an older JDK can load it. */
public final class Premain {
    private static final int JAVA_MIN = 25;

    private Premain() {}

    /** Called by the JVM. On an older one, the tests that do not use Biplane still run. */
    public static void premain(String options, Instrumentation instrumentation) {
        String version = System.getProperty("java.specification.version");
        if (Double.parseDouble(version) < JAVA_MIN) {
            System.err.println("Biplane needs Java " + JAVA_MIN + " or newer, but the tests run on"
                    + " Java " + version + " (" + System.getProperty("java.home") + "). Set"
                    + " JAVA_HOME, or the toolchain of the build, to a newer JDK.");
        } else {
            Agent.premain(options, instrumentation);
        }
    }
}
