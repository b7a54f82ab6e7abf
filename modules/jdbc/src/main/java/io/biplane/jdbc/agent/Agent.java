package io.biplane.jdbc.agent;

import io.biplane.jdbc.thread.Origin;

import org.jspecify.annotations.Nullable;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The Java agent: {@code -javaagent:biplane-jdbc.jar[=exclude=PACKAGE,…]}. It rewrites all classes
 * but those of the JDK and the {@link Exclusions}.
 */
public final class Agent implements ClassFileTransformer {
    private static final String OWN_FILE = "io/biplane/jdbc/agent/Agent.class";

    private static volatile @Nullable Agent installed;

    private final List<String> problems = new CopyOnWriteArrayList<>();
    private final Exclusions exclusions;

    Agent(String option) {
        this.exclusions = exclusionsOf(option, problems);
    }

    private static Exclusions exclusionsOf(String option, List<String> problems) {
        try {
            return new Exclusions(option);
        } catch (IllegalArgumentException bad) {
            problems.add(bad.getMessage());
            return new Exclusions("");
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
            Origin.track();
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
        return agent.rewrites(test.getClassLoader(), test.getName().replace('.', '/'))
                ? Optional.empty()
                : Optional.of("the agent does not rewrite " + test.getName() + ". Keep the test"
                        + " outside io.biplane and the packages that the agent excludes");
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] classFile) {
        if (loader == null || name == null || !rewrites(loader, name)) {
            return null;
        }
        try {
            return ClassRewriter.rewrite(classFile, loader);
        } catch (RuntimeException failed) {
            // The JVM would drop the exception and load the class as it is.
            problems.add("the agent cannot rewrite " + name.replace('/', '.') + ": " + failed
                    + ". Exclude its package, as in " + Exclusions.EXAMPLE);
            return null;
        }
    }

    private boolean rewrites(ClassLoader loader, String name) {
        return !exclusions.contains(name) && seesHooks(loader);
    }

    private static boolean seesHooks(ClassLoader loader) {
        for (ClassLoader one = loader; one != null; one = one.getParent()) {
            if (one == Agent.class.getClassLoader()) {
                // A child may hide its parent's classes, as that of Gradle's own libraries does.
                return one == loader || loader.getResource(OWN_FILE) != null;
            }
        }
        return false;
    }
}
