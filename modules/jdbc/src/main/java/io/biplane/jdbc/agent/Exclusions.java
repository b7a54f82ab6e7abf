package io.biplane.jdbc.agent;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The classes that the agent leaves alone, by the start of their internal names. */
final class Exclusions {
    static final String EXAMPLE = "-javaagent:biplane-jdbc.jar=exclude=com.acme.metrics,org.jooq";

    private static final String OPTION = "exclude=";

    private static final Pattern NAME =
            Pattern.compile("[\\p{L}_][\\p{L}\\d_]*(\\.[\\p{L}_][\\p{L}\\d_]*)*");

    private static final List<String> ALWAYS = List.of(
            // Parts of the JDK that the application's class loader defines.
            "jdk/",
            "sun/",
            "com/sun/tools/",
            "com/sun/source/",
            // The simulator and what it runs on.
            "io/biplane/",
            "akka/",
            "scala/",
            "com/typesafe/",
            "net/openhft/",
            "org/agrona/",
            "org/objectweb/asm/",
            "org/HdrHistogram/",
            "io/prometheus/",
            "com/google/re2j/",
            "org/snakeyaml/engine/",
            // Logging serves the simulator too, and its threads serve the whole JVM.
            "org/slf4j/",
            "ch/qos/logback/",
            "org/apache/logging/",
            "com/lmax/disruptor/",
            "org/postgresql/util/LazyCleaner",
            // Test tools. Byte Buddy needs random class names that differ between runs of a seed.
            "org/junit/",
            "org/opentest4j/",
            "org/mockito/",
            "net/bytebuddy/",
            "org/jacoco/",
            "org/apache/maven/",
            "org/gradle/",
            "worker/org/gradle/",
            "com/intellij/",
            "org/eclipse/jdt/");

    /** The parts of Mockito that wait: {@code timeout}, {@code after} and delayed answers. */
    private static final List<String> NEVER = List.of(
            "org/mockito/internal/util/Timer",
            "org/mockito/internal/verification/VerificationOverTimeImpl",
            "org/mockito/internal/stubbing/answers/AnswersWithDelay");

    private final List<String> prefixes = new ArrayList<>(ALWAYS);

    /**
     * Reads the agent's option. Packages that are listed without {@code exclude=} are rewritten
     * like all others.
     *
     * @throws IllegalArgumentException if an entry is not the name of a package
     */
    Exclusions(String option) {
        boolean isExcluding = option.startsWith(OPTION);
        for (String listed : option.substring(isExcluding ? OPTION.length() : 0).split(",", -1)) {
            String name = listed.strip();
            if (!name.isEmpty() && !NAME.matcher(name).matches()) {
                throw new IllegalArgumentException("the agent's option '" + name
                        + "' is not a package: list packages with commas, as in " + EXAMPLE);
            }
            if (isExcluding) {
                prefixes.add(name.replace('.', '/') + "/");
            }
        }
    }

    boolean contains(String className) {
        for (String prefix : prefixes) {
            if (className.startsWith(prefix)) {
                return !NEVER.contains(className);
            }
        }
        return false;
    }
}
