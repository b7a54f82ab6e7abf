package io.biplane.junit.bytecode;

import io.biplane.junit.bytecode.ClassCode.Reference;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.objectweb.asm.Type;

import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The byte code of a test, of the constructors and methods before and after it, of its clients and
 * checkers, and of what they call in classes of its own project; libraries are not read.
 */
public final class TestCode {
    private final String name;
    private final String outermost;
    private final Class<? extends Annotation> allowed;
    private final ProjectClasses project;
    private final ReachedCode code;
    private final List<Reference> references = new ArrayList<>();

    /** Reads the test again where something was left unread; most tests allow nothing. */
    private final Supplier<TestCode> whole;

    /** What no code has. */
    private @interface Nothing {}

    private TestCode(
            Method method,
            List<Class<?>> classes,
            List<Class<?>> others,
            Class<? extends Annotation> allowed) {
        Class<?> test = classes.get(classes.size() - 1);
        this.name = test.getSimpleName() + "." + method.getName();
        this.outermost = Type.getInternalName(method.getDeclaringClass().getNestHost());
        this.allowed = allowed;
        this.project = new ProjectClasses(test, Type.getDescriptor(allowed));
        this.code = new ReachedCode(project);
        this.whole = () -> project.hasMetAllowed()
                        || classes.stream().anyMatch(type -> type.isAnnotationPresent(allowed))
                ? read(method, classes, others, Nothing.class)
                : this;
    }

    /**
     * Reads it.
     *
     * @param classes of which a run has an instance, the outermost first
     * @param others classes of which every method may be called
     * @param allowed annotation of what is not to be read; that of a class covers those inside it
     */
    public static TestCode read(
            Method method,
            List<Class<?>> classes,
            List<Class<?>> others,
            Class<? extends Annotation> allowed) {
        TestCode test = new TestCode(method, classes, others, allowed);
        List<Class<?>> read = classes.stream()
                .takeWhile(type -> !type.isAnnotationPresent(allowed))
                .toList();
        if (read.size() == classes.size()) {
            test.add(method);
        }
        read.forEach(test::addAround);
        others.forEach(test::addWhole);
        test.references.addAll(test.code.references());
        return test;
    }

    /** The same test, of which nothing is left unread. */
    public TestCode withWhatIsAllowed() {
        return whole.get();
    }

    /** The constant texts that are the last argument of a static method where it is called. */
    public List<String> lastTexts(Class<?> owner, String method) {
        return references.stream()
                .filter(call -> call.owner().equals(Type.getInternalName(owner)))
                .filter(call -> call.name().equals(method))
                .flatMap(call -> call.lastText().stream())
                .toList();
    }

    /** {@code ShopTest.survives}. */
    String name() {
        return name;
    }

    Class<? extends Annotation> allowed() {
        return allowed;
    }

    ProjectClasses project() {
        return project;
    }

    List<Reference> references() {
        return references;
    }

    /** Whether a class is written in the same one as the test. */
    boolean isOfTheTest(String type) {
        return type.equals(outermost) || type.startsWith(outermost + "$");
    }

    /** What is called beside the test: an instance is made, and prepared. */
    private void addAround(Class<?> test) {
        addMaking(test);
        Stream.of(BeforeAll.class, BeforeEach.class, AfterEach.class)
                .flatMap(kind ->
                        AnnotationSupport.findAnnotatedMethods(
                                test, kind, HierarchyTraversalMode.TOP_DOWN)
                                .stream())
                .forEach(this::add);
    }

    private void add(Method method) {
        code.call(
                Type.getInternalName(method.getDeclaringClass()),
                method.getName() + Type.getMethodDescriptor(method));
    }

    private void addMaking(Class<?> type) {
        String name = Type.getInternalName(type);
        code.make(name);
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            code.call(name, "<init>" + Type.getConstructorDescriptor(constructor));
        }
    }

    private void addWhole(Class<?> type) {
        addMaking(type);
        familyOf(type).forEach(one -> Arrays.stream(one.getDeclaredMethods()).forEach(this::add));
    }

    /** A class and those it inherits from, interfaces too, but for {@code Object}. */
    private static List<Class<?>> familyOf(Class<?> type) {
        List<Class<?>> family = new ArrayList<>();
        for (Class<?> one = type; one != null && one != Object.class; one = one.getSuperclass()) {
            family.add(one);
            Arrays.stream(one.getInterfaces()).map(TestCode::familyOf).forEach(family::addAll);
        }
        return family;
    }
}
