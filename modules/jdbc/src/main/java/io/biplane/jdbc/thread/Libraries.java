package io.biplane.jdbc.thread;

import java.net.URL;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The threads that libraries have started in one run. A test is not at fault for those that are
 * idle when it ends, or for an exception that escapes on one.
 */
public final class Libraries {
    private final List<AssertionError> escaped = new ArrayList<>();
    private Class<?> test = Libraries.class;
    private boolean isStrict;

    Libraries() {}

    /** Classes in jars count as the project's if they are in this one's top two packages. */
    public void setTest(Class<?> test) {
        this.test = test;
    }

    /** Makes all {@link #escaped} exceptions fail the run, also the earlier ones. */
    public void failOnExceptions() {
        isStrict = true;
    }

    /** Errors that name a thread and have its exception as their cause. */
    public List<AssertionError> escaped() {
        return List.copyOf(escaped);
    }

    List<AssertionError> failures() {
        return isStrict ? escaped() : List.of();
    }

    void noteEscaped(AssertionError failure) {
        escaped.add(failure);
    }

    boolean haveStarted(AppThread thread) {
        Class<?> maker = thread.origin().maker();
        return maker != null && !isOfProject(maker);
    }

    /**
     * Whether a library's thread waits for work: not for the database, nor in the project's code.
     */
    boolean isIdle(AppThread thread) {
        Wait wait = thread.wait;
        return wait != null
                && wait.kind() != Wait.Kind.NETWORK
                && haveStarted(thread)
                && !thread.canRun()
                && Arrays.stream(thread.thread().getStackTrace()).noneMatch(this::isOfProject);
    }

    /** The innermost frame of the calling thread that is in the project's own source. */
    public Optional<StackTraceElement> ownFrame() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(frame -> isOfProject(frame.getDeclaringClass()))
                        .filter(frame -> frame.getLineNumber() > 0)
                        .findFirst())
                .map(StackWalker.StackFrame::toStackTraceElement);
    }

    /** The same of another thread's stack, outside any run. */
    public static Optional<StackTraceElement> ownFrame(StackTraceElement[] stack, Class<?> test) {
        Libraries libraries = new Libraries();
        libraries.setTest(test);
        return Arrays.stream(stack)
                .filter(frame -> frame.getLineNumber() > 0 && libraries.isOfProject(frame))
                .findFirst();
    }

    private boolean isOfProject(StackTraceElement frame) {
        try {
            return isOfProject(Class.forName(frame.getClassName(), false, test.getClassLoader()));
        } catch (ClassNotFoundException ofAnotherLoader) {
            return false;
        }
    }

    private boolean isOfProject(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        URL location = source == null ? null : source.getLocation();
        boolean isInFolder = location != null
                && location.getProtocol().equals("file")
                && location.getPath().endsWith("/");
        return !type.getName().startsWith("io.biplane.")
                && (isInFolder || domainOf(type).equals(domainOf(test)));
    }

    /**
     * {@code com.acme} for a class in {@code com.acme.shop}. Spring's sample applications share two
     * names with Spring itself, so three count there.
     */
    private static String domainOf(Class<?> type) {
        return Arrays.stream(type.getPackageName().split("\\.", -1))
                .limit(type.getName().startsWith("org.springframework.") ? 3 : 2)
                .collect(Collectors.joining("."));
    }
}
