package io.biplane.junit.bytecode;

import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which elements of an annotation somebody has written. Reflection fills in the defaults; a class
 * file has only what the source has (JVMS §4.7.16).
 */
public final class WrittenElements {
    private WrittenElements() {}

    /**
     * Names of the numbers and texts in an annotation that stands on a method itself; none when its
     * class has no file.
     */
    public static Set<String> of(Method method, Class<? extends Annotation> annotation) {
        Class<?> owner = method.getDeclaringClass();
        Set<String> names = new TreeSet<>();
        try (InputStream in =
                owner.getResourceAsStream("/" + Type.getInternalName(owner) + ".class")) {
            if (in != null) {
                new ClassReader(in)
                        .accept(
                                ofClass(method, ofMethod(annotation, names)),
                                ClassReader.SKIP_CODE);
            }
            return names;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static ClassVisitor ofClass(Method method, MethodVisitor reader) {
        String wanted = method.getName() + Type.getMethodDescriptor(method);
        return new ClassVisitor(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] thrown) {
                return wanted.equals(name + descriptor) ? reader : null;
            }
        };
    }

    private static MethodVisitor ofMethod(
            Class<? extends Annotation> annotation, Set<String> names) {
        AnnotationVisitor elements = new AnnotationVisitor(Opcodes.ASM9) {
            @Override
            public void visit(String name, Object value) {
                names.add(name);
            }
        };
        return new MethodVisitor(Opcodes.ASM9) {
            @Override
            public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
                return descriptor.equals(Type.getDescriptor(annotation)) ? elements : null;
            }
        };
    }
}
