package io.biplane.junit.bytecode;

import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the methods of one class refer to.
 *
 * @param parents the class that it extends, then its interfaces; all names as in byte code
 * @param methods by name and descriptor: {@code run()V}
 */
record ClassCode(String name, List<String> parents, Map<String, Code> methods) {
    /**
     * One method.
     *
     * @param access its flags
     * @param references none where real time is allowed
     */
    record Code(int access, List<Reference> references) {
        boolean is(int flags) {
            return (access & flags) != 0;
        }
    }

    /** How code refers to a class. */
    enum Kind {
        /** Calls a method that is known before it runs. */
        DIRECT,
        /** Calls a method that may be overridden. */
        VIRTUAL,
        /** Makes an instance. */
        NEW,
        /** Reads or writes a static field. */
        FIELD,
        /** Has given the method to a future as its callback, and drops what comes of that. */
        DROPPED_CALLBACK,
        /** Throws what it has just made. */
        THROW
    }

    /**
     * One instruction.
     *
     * @param method name and descriptor; empty where none is called
     * @param place file and line
     * @param constants the number 0.0, unless another or a call with arguments has followed it; a
     *     text when it was the last value
     * @param isHandle whether it is a lambda, or names the method without calling it
     */
    record Reference(
            Kind kind,
            String owner,
            String method,
            String place,
            List<Object> constants,
            boolean isHandle) {
        /** Of the method. */
        String name() {
            return method.substring(0, Math.max(0, method.indexOf('(')));
        }

        String file() {
            return place.substring(0, place.lastIndexOf(':'));
        }

        boolean isAfterZero() {
            return constants.contains(0.0);
        }

        Optional<String> lastText() {
            return constants.stream()
                    .filter(String.class::isInstance)
                    .map(String.class::cast)
                    .findFirst();
        }

        /** {@code ShopTest.java:17 Thread.sleep}. */
        String told() {
            return place + " " + owner.substring(owner.lastIndexOf('/') + 1)
                    + (name().equals("<init>") ? "" : "." + name());
        }
    }

    /** @param allowed descriptor of the annotation of what is not to be read */
    static ClassCode read(byte[] bytes, String allowed) {
        ClassReader reader = new ClassReader(bytes);
        List<String> parents = new ArrayList<>();
        Optional.ofNullable(reader.getSuperName()).ifPresent(parents::add);
        parents.addAll(List.of(reader.getInterfaces()));
        ClassCode code = new ClassCode(reader.getClassName(), parents, new LinkedHashMap<>());
        reader.accept(new Reading(code, allowed), ClassReader.SKIP_FRAMES);
        return code;
    }

    /** Reads a class. */
    private static final class Reading extends ClassVisitor {
        private final ClassCode code;
        private final String allowed;
        private String file;
        private boolean isAllowed;

        Reading(ClassCode code, String allowed) {
            super(Opcodes.ASM9);
            this.code = code;
            this.allowed = allowed;
            this.file = code.name();
        }

        @Override
        public void visitSource(String source, String debug) {
            file = source == null ? file : source;
        }

        @Override
        public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
            isAllowed |= descriptor.equals(allowed);
            return null;
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] thrown) {
            List<Reference> references = new ArrayList<>();
            code.methods().put(name + descriptor, new Code(access, references));
            return isAllowed ? null : new Body(references, file, allowed);
        }
    }

    /** Reads one method. */
    private static final class Body extends MethodVisitor {
        private static final Pattern TAKES_CALLBACK =
                Pattern.compile("java/util/concurrent/(CompletionStage|CompletableFuture)"
                        + "\\.(runAsync|supplyAsync|then|whenComplete|handle|exceptionally).*");

        private final List<Reference> references;
        private final String file;
        private final String allowed;
        private final List<Object> constants = new ArrayList<>();

        /** Where branches meet: the last value there is one of several. */
        private final List<Label> targets = new ArrayList<>();

        private int line;
        private boolean isAllowed;

        Body(List<Reference> references, String file, String allowed) {
            super(Opcodes.ASM9);
            this.references = references;
            this.file = file;
            this.allowed = allowed;
        }

        @Override
        public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
            isAllowed |= descriptor.equals(allowed);
            return null;
        }

        @Override
        public void visitLineNumber(int number, Label start) {
            line = number;
        }

        @Override
        public void visitInsn(int opcode) {
            forgetText();
            if (opcode == Opcodes.DCONST_0) {
                constants.add(0.0);
            } else if (opcode == Opcodes.POP) {
                droppedCallbacks(references)
                        .forEach(one -> add(Kind.DROPPED_CALLBACK, one.owner(), one.method()));
            } else if (opcode == Opcodes.ATHROW && !references.isEmpty()) {
                Reference last = references.get(references.size() - 1);
                if (last.name().equals("<init>")) {
                    add(Kind.THROW, last.owner(), "");
                }
            }
        }

        @Override
        public void visitJumpInsn(int opcode, Label target) {
            targets.add(target);
        }

        @Override
        public void visitLabel(Label label) {
            if (targets.contains(label)) {
                forgetText();
            }
        }

        @Override
        public void visitLdcInsn(Object constant) {
            forgetText();
            if (constant instanceof String) {
                constants.add(constant);
            } else if (constant instanceof Double) {
                constants.clear();
            }
        }

        @Override
        public void visitVarInsn(int opcode, int variable) {
            forgetText();
        }

        private void forgetText() {
            constants.removeIf(String.class::isInstance);
        }

        /** Of the chain of stages that the references end with, back to one that sees failures. */
        private static List<Reference> droppedCallbacks(List<Reference> before) {
            List<Reference> callbacks = new ArrayList<>();
            int at = before.size() - 1;
            while (at > 0
                    && TAKES_CALLBACK
                            .matcher(before.get(at).owner() + "."
                                    + before.get(at).name())
                            .matches()) {
                // The callback is the last argument, or stands before an executor.
                int callback =
                        at - (at > 1 && before.get(at - 1).method().endsWith("Executor;") ? 2 : 1);
                if (!before.get(callback).isHandle()) {
                    break;
                }
                callbacks.add(before.get(callback));
                at = before.get(at).name().startsWith("then") ? callback - 1 : 0;
            }
            return callbacks;
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            if (opcode == Opcodes.NEW) {
                add(Kind.NEW, type, "");
            }
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            forgetText();
            if (opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC) {
                add(Kind.FIELD, owner, "");
            }
        }

        @Override
        public void visitMethodInsn(
                int opcode, String owner, String name, String descriptor, boolean isInterface) {
            boolean isDirect = opcode == Opcodes.INVOKESTATIC || opcode == Opcodes.INVOKESPECIAL;
            add(isDirect ? Kind.DIRECT : Kind.VIRTUAL, owner, name + descriptor);
        }

        @Override
        public void visitInvokeDynamicInsn(
                String name, String descriptor, Handle bootstrap, Object... arguments) {
            forgetText();
            for (Object argument : arguments) {
                if (argument instanceof Handle handle
                        && handle.getTag() >= Opcodes.H_INVOKEVIRTUAL) {
                    add(handle);
                }
            }
        }

        /** A lambda or a reference to a method counts as called where it is written. */
        private void add(Handle handle) {
            if (handle.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
                add(Kind.NEW, handle.getOwner(), "");
            }
            boolean isVirtual = handle.getTag() == Opcodes.H_INVOKEVIRTUAL
                    || handle.getTag() == Opcodes.H_INVOKEINTERFACE;
            add(
                    isVirtual ? Kind.VIRTUAL : Kind.DIRECT,
                    handle.getOwner(),
                    handle.getName() + handle.getDesc(),
                    true);
        }

        private void add(Kind kind, String owner, String method) {
            add(kind, owner, method, false);
        }

        private void add(Kind kind, String owner, String method, boolean isHandle) {
            if (!isAllowed) {
                references.add(new Reference(
                        kind, owner, method, file + ":" + line, List.copyOf(constants), isHandle));
            }
            // The getter of an object may be the next argument behind a random factor.
            if (method.contains("()L")) {
                forgetText();
            } else {
                constants.clear();
            }
        }
    }
}
