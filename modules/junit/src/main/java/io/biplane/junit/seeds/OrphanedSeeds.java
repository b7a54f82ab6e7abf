package io.biplane.junit.seeds;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

import java.io.File;
import java.lang.annotation.Annotation;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Files of seeds whose test was renamed or removed, and which nobody runs any more. They fail no
 * test: one may be left of another branch.
 */
public final class OrphanedSeeds {
    /** Of a file of seeds, behind the name of its test. */
    public static final String SUFFIX = ".seeds";

    private OrphanedSeeds() {}

    /**
     * Warns of those in a folder, by an entry and on standard error; once for all tests that run
     * together.
     *
     * @param marking what makes a method a test that keeps seeds
     */
    public static void warn(
            Path folder, Class<? extends Annotation> marking, ExtensionContext context) {
        ExtensionContext.Store store =
                context.getRoot().getStore(ExtensionContext.Namespace.create(OrphanedSeeds.class));
        synchronized (OrphanedSeeds.class) {
            if (store.get(folder) != null) {
                return;
            }
            store.put(folder, true);
        }
        for (String name :
                orphans(folder, marking, context.getRequiredTestClass().getClassLoader())) {
            tell(
                    folder.resolve(name)
                            + " belongs to no test, so its seeds do not run; rename the file to match its"
                            + " test, or delete it",
                    context);
        }
    }

    /** Warns that kept seeds do not run, by an entry and on standard error. */
    public static void tell(String text, ExtensionContext context) {
        context.publishReportEntry("biplane.orphaned", text);
        System.err.println(text);
    }

    private static List<String> orphans(
            Path folder, Class<? extends Annotation> marking, ClassLoader loader) {
        File[] files = folder.toFile().listFiles();
        return Arrays.stream(files == null ? new File[0] : files)
                .map(File::getName)
                .filter(name -> name.endsWith(SUFFIX))
                .filter(name -> !isTest(
                        name.substring(0, name.length() - SUFFIX.length()), marking, loader))
                .sorted()
                .toList();
    }

    /** @param name as {@code com.shop.OrderTest$Inner.survives}; each part may be inherited */
    private static boolean isTest(
            String name, Class<? extends Annotation> marking, ClassLoader loader) {
        int dot = name.lastIndexOf('.');
        String[] classes = name.substring(0, Math.max(0, dot)).split("\\$");
        try {
            List<Class<?>> meant = List.of(Class.forName(classes[0], false, loader));
            for (String inner : Arrays.asList(classes).subList(1, classes.length)) {
                meant = meant.stream()
                        .<Class<?>>flatMap(outer -> ReflectionSupport.findNestedClasses(
                                outer, nested -> nested.getSimpleName().equals(inner))
                                .stream())
                        .toList();
            }
            return meant.stream()
                    .filter(type -> !Modifier.isAbstract(type.getModifiers()))
                    .anyMatch(type -> !ReflectionSupport.findMethods(
                                    type,
                                    method -> method.getName().equals(name.substring(dot + 1))
                                            && AnnotationSupport.isAnnotated(method, marking),
                                    HierarchyTraversalMode.BOTTOM_UP)
                            .isEmpty());
        } catch (ClassNotFoundException | LinkageError gone) {
            return false;
        }
    }
}
