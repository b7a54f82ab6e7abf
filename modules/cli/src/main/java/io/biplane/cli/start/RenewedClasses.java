package io.biplane.cli.start;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes a library's classes again in the form of Java 8. Classes older than Java 6, such as
 * picocli's, have no stack maps. The JVM verifies them at each start, even with an AOT cache, with
 * an old verifier that follows every path through them.
 *
 * <p>Source: JVM specification §4.10.1.
 */
final class RenewedClasses {
    private RenewedClasses() {}

    /**
     * Adds the classes to a jar that stands before the library's on the class path.
     *
     * @param library the top folder of its packages: {@code picocli}
     * @return how many were written
     */
    static int add(Path jar, Path libraryJar, String library) throws IOException {
        try (FileSystem in = FileSystems.newFileSystem(libraryJar);
                FileSystem out = FileSystems.newFileSystem(jar);
                Stream<Path> all = Files.walk(in.getPath("/", library))) {
            List<Path> classes =
                    all.filter(file -> file.toString().endsWith(".class")).toList();
            for (Path each : classes) {
                Path copy = out.getPath(each.toString());
                Files.createDirectories(copy.getParent());
                Files.copy(new ByteArrayInputStream(renewed(Files.readAllBytes(each))), copy);
            }
            return classes.size();
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    /** Rebuilding a method's body generates its stack maps. */
    private static byte[] renewed(byte[] old) {
        ClassFile classFile = ClassFile.of(ClassFile.StackMapsOption.GENERATE_STACK_MAPS);
        ClassTransform version = (builder, element) -> builder.with(
                element instanceof ClassFileVersion
                        ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0)
                        : element);
        return classFile.transformClass(
                classFile.parse(old),
                version.andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)));
    }
}
