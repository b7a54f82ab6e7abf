package io.biplane.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.util.Comparator;
import java.util.List;

/** The classes of all modules without their tests, read once for every rule that looks at them. */
final class MainClasses {
    static final JavaClasses ALL = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.biplane");

    private MainClasses() {}

    /**
     * Those that people write, in the order of their names: no parser that ANTLR generates, no
     * nameless class. Benchmarks are not on the class path of a build's tests.
     */
    static List<JavaClass> written() {
        List<JavaClass> written = ALL.stream()
                .filter(type -> type.getSource()
                        .flatMap(source -> source.getFileName())
                        .filter(file -> file.startsWith("BiplaneSql"))
                        .isEmpty())
                .filter(type -> !type.getPackageName().startsWith("io.biplane.bench"))
                .filter(type -> !type.isAnonymousClass())
                .sorted(Comparator.comparing(JavaClass::getName))
                .toList();
        // Without classes every rule would hold.
        assertThat(written).as("classes on the class path").hasSizeGreaterThan(1_000);
        return written;
    }

    /** The class file, for what ArchUnit does not show: the operand stack and dynamic calls. */
    static ClassModel bytecode(JavaClass type) {
        try (InputStream in = type.getSource().orElseThrow().getUri().toURL().openStream()) {
            return ClassFile.of().parse(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The class as the JVM has it, not initialized. */
    static Class<?> load(JavaClass type) {
        try {
            return Class.forName(type.getName(), false, MainClasses.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }
}
