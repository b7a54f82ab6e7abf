package io.biplane.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;

import org.junit.jupiter.api.Test;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/**
 * How much one class keeps and one call takes: past these figures there is a record, or a class of
 * its own, that nobody has named yet.
 */
class ClassShapeTest {
    private static final int MUTABLE_FIELDS_MAX = 3;
    private static final int PARAMETERS_MAX = 6;
    private static final int COMPONENTS_MAX = 10;

    @Test
    void a_class_has_few_fields_that_change() {
        TreeMap<String, Integer> over = new TreeMap<>();
        for (JavaClass type : MainClasses.written()) {
            int mutable = 0;
            for (JavaField field : type.getFields()) {
                // A flag of the command line is written once, by the library that reads it.
                boolean isFlag = field.getAnnotations().stream()
                        .anyMatch(annotation ->
                                annotation.getRawType().getPackageName().equals("picocli"));
                boolean isFixed = field.getModifiers().contains(JavaModifier.FINAL)
                        || field.getModifiers().contains(JavaModifier.SYNTHETIC)
                        || isFlag;
                mutable += isFixed ? 0 : 1;
            }
            if (mutable > MUTABLE_FIELDS_MAX) {
                over.put(type.getName(), mutable);
            }
        }
        Ratchet.hold("mutable-fields", "at most 3 fields that are not final", over);
    }

    /**
     * Records are made of their components, by name and in one place: they have a limit of their
     * own.
     */
    @Test
    void a_call_takes_few_parameters_and_a_record_few_components() {
        TreeMap<String, Integer> parameters = new TreeMap<>();
        TreeMap<String, Integer> components = new TreeMap<>();
        for (JavaClass type : MainClasses.written()) {
            Class<?> loaded = MainClasses.load(type);
            if (loaded.isRecord() && loaded.getRecordComponents().length > COMPONENTS_MAX) {
                components.put(type.getName(), loaded.getRecordComponents().length);
            }
            for (Executable code : codeOf(loaded)) {
                int count = (int) Arrays.stream(code.getParameters())
                        .filter(parameter -> !isMadeByTheCompiler(parameter))
                        .count();
                if (count > PARAMETERS_MAX && !isInherited(code)) {
                    parameters.merge(
                            type.getName() + "." + code.getName().replace(type.getName(), "<init>"),
                            count,
                            Math::max);
                }
            }
        }
        Ratchet.hold("parameters", "at most 6 parameters; use a record", parameters);
        Ratchet.hold("components", "at most 10 components of a record; group them", components);
    }

    /** What overrides a method of a library has that one's parameters. */
    private static boolean isInherited(Executable code) {
        Class<?> parent = code.getDeclaringClass().getSuperclass();
        return parent != null
                && Arrays.stream(parent.getMethods())
                        .filter(method ->
                                !method.getDeclaringClass().getName().startsWith("io.biplane."))
                        .anyMatch(method -> method.getName().equals(code.getName())
                                && Arrays.equals(
                                        method.getParameterTypes(), code.getParameterTypes()));
    }

    private static List<Executable> codeOf(Class<?> type) {
        List<Executable> code = new ArrayList<>(List.of(type.getDeclaredMethods()));
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            boolean isCanonical = type.isRecord()
                    && constructor.getParameterCount() == type.getRecordComponents().length;
            if (!isCanonical) {
                code.add(constructor);
            }
        }
        code.removeIf(Executable::isSynthetic);
        return code;
    }

    private static boolean isMadeByTheCompiler(Parameter parameter) {
        return parameter.isSynthetic() || parameter.isImplicit();
    }
}
