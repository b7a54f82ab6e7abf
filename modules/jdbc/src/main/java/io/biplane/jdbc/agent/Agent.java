package io.biplane.jdbc.agent;

import org.jspecify.annotations.Nullable;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.net.URL;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The Java agent: {@code -javaagent:biplane-jdbc.jar[=PACKAGE,…]}. It rewrites classes that are
 * loaded from a folder, the supported libraries, and the listed packages with their subpackages.
 */
public final class Agent implements ClassFileTransformer {
    private static final List<String> LIBRARIES =
            List.of("org/postgresql/", "com/zaxxer/hikari/", "org/flywaydb/", "org/hibernate/");

    /**
     * The simulator and what it runs on, and pgjdbc's cleaner: its thread serves the whole JVM and
     * waits for the garbage collector.
     */
    private static final List<String> NEVER = List.of(
            "io/biplane/",
            "akka/",
            "scala/",
            "org/objectweb/asm/",
            "org/postgresql/util/LazyCleaner");

    private static volatile @Nullable Agent installed;

    private final List<String> packages = new ArrayList<>(LIBRARIES);
    private final List<String> problems = new CopyOnWriteArrayList<>();

    Agent(String options) {
        for (String listed : options.split(",")) {
            String name = listed.strip();
            if (name.matches("[\\p{L}_][\\p{L}\\d_]*(\\.[\\p{L}_][\\p{L}\\d_]*)*")) {
                packages.add(name.replace('.', '/') + "/");
            } else if (!name.isEmpty()) {
                problems.add("the agent's option '" + name + "' is not a package: list packages"
                        + " with commas, as in -javaagent:biplane-jdbc.jar=com.acme,org.jooq");
            }
        }
    }

    /** Called by the JVM. A problem is kept for the tests, since an exception would end the JVM. */
    public static void premain(@Nullable String options, Instrumentation instrumentation) {
        Agent agent = new Agent(options == null ? "" : options);
        installed = agent;
        try {
            // Loads the rewriter now, and not in the middle of loading another class.
            Class.forName(ClassRewriter.class.getName());
            Class.forName(Replacements.class.getName());
            instrumentation.addTransformer(agent);
        } catch (ClassNotFoundException | LinkageError missing) {
            agent.problems.add("the agent needs biplane-junit and its dependencies on the JVM's own"
                    + " class path, but " + missing.getMessage() + " is missing");
        }
    }

    /**
     * Why a test class cannot run an application in virtual time, with the fix.
     *
     * @param version Biplane's, for the path of the jar
     */
    public static Optional<String> problem(Class<?> test, String version) {
        Agent agent = installed;
        if (agent == null) {
            return Optional.of(
                    "the test needs Biplane's Java agent. Add this to the configuration of"
                            + " maven-surefire-plugin:\n  <argLine>-javaagent:${settings.localRepository}"
                            + "/io/biplane/biplane-jdbc/" + version + "/biplane-jdbc-" + version
                            + ".jar</argLine>");
        }
        if (!agent.problems.isEmpty()) {
            return Optional.of(agent.problems.get(0));
        }
        return agent.rewrites(
                        test.getClassLoader(),
                        test.getName().replace('.', '/'),
                        test.getProtectionDomain())
                ? Optional.empty()
                : Optional.of(
                        "the agent does not rewrite " + test.getName() + ". Keep the test outside"
                                + " io.biplane, and list its package if it is in a jar, as in"
                                + " -javaagent:biplane-jdbc.jar=com.acme");
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] classFile) {
        if (loader == null || name == null || !rewrites(loader, name, domain)) {
            return null;
        }
        try {
            return ClassRewriter.rewrite(classFile, loader);
        } catch (RuntimeException failed) {
            // The JVM would drop the exception and load the class as it is.
            problems.add("the agent cannot rewrite " + name.replace('/', '.') + ": " + failed);
            return null;
        }
    }

    private boolean rewrites(ClassLoader loader, String name, @Nullable ProtectionDomain domain) {
        return !isIn(NEVER, name)
                && (isIn(packages, name) || isFromFolder(domain))
                && seesHooks(loader);
    }

    private static boolean isIn(List<String> prefixes, String name) {
        for (String prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isFromFolder(@Nullable ProtectionDomain domain) {
        CodeSource source = domain == null ? null : domain.getCodeSource();
        URL location = source == null ? null : source.getLocation();
        return location != null
                && location.getProtocol().equals("file")
                && location.getPath().endsWith("/");
    }

    private static boolean seesHooks(ClassLoader loader) {
        for (ClassLoader one = loader; one != null; one = one.getParent()) {
            if (one == Agent.class.getClassLoader()) {
                return true;
            }
        }
        return false;
    }
}
