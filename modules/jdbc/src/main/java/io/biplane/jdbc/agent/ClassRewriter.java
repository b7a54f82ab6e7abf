package io.biplane.jdbc.agent;

import io.biplane.jdbc.agent.Replacements.Bridged;
import io.biplane.jdbc.agent.Replacements.Inline;
import io.biplane.jdbc.agent.Replacements.Replacement;
import io.biplane.jdbc.hook.RandomHooks;
import io.biplane.jdbc.hook.WaitHooks;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

import java.lang.invoke.LambdaMetafactory;
import java.util.BitSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Rewrites one class. No change adds a local variable or a branch to existing code, so the class's
 * stack map frames stay valid and no other class has to be loaded.
 */
final class ClassRewriter extends ClassVisitor {
    private static final Call BEFORE_MONITOR =
            Call.of(WaitHooks.class, "beforeMonitor", Object.class);
    private static final Call ENTER_INITIALIZER =
            Call.of(RandomHooks.class, "enterInitializer", String.class);
    private static final Call EXIT_INITIALIZER = Call.of(RandomHooks.class, "exitInitializer");

    private static final int GENERATED = Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC;

    private final ClassReader original;
    private final Replacements replacements;
    private final BitSet candidates;
    private String className = "";
    private int version;
    private boolean isInterface;
    private int methods;
    private int bridges;

    private ClassRewriter(
            ClassReader original, ClassVisitor next, Replacements replacements, BitSet candidates) {
        super(Opcodes.ASM9, next);
        this.original = original;
        this.replacements = replacements;
        this.candidates = candidates;
    }

    /** Returns null if the class needs no change. */
    static byte @Nullable [] rewrite(byte[] classFile, ClassLoader loader) {
        ClassReader reader = new ClassReader(classFile);
        Replacements replacements = new Replacements(loader);
        BitSet candidates = Candidates.of(reader, replacements);
        if (candidates.isEmpty() && !LoggingHandler.METHODS.containsKey(reader.getClassName())) {
            return null;
        }
        ClassWriter writer = new ClassWriter(reader, 0);
        reader.accept(new ClassRewriter(reader, writer, replacements, candidates), 0);
        return writer.toByteArray();
    }

    @Override
    public void visit(
            int version,
            int access,
            String name,
            @Nullable String signature,
            String superName,
            String[] interfaces) {
        this.className = name;
        this.version = version & 0xFFFF;
        this.isInterface = (access & Opcodes.ACC_INTERFACE) != 0;
        // Class literals, which static synchronized methods need, came with Java 5.
        super.visit(
                this.version < Opcodes.V1_5 ? Opcodes.V1_5 : version,
                access,
                name,
                signature,
                Replacements.substitute(superName),
                interfaces);
    }

    @Override
    public MethodVisitor visitMethod(
            int access,
            String name,
            String descriptor,
            @Nullable String signature,
            String @Nullable [] exceptions) {
        boolean isHandler = name.equals(LoggingHandler.METHODS.get(className));
        if (!candidates.get(methods++) && !isHandler) {
            return super.visitMethod(access, name, descriptor, signature, exceptions);
        }
        boolean isSynchronized = (access & (Opcodes.ACC_SYNCHRONIZED | Opcodes.ACC_NATIVE))
                == Opcodes.ACC_SYNCHRONIZED;
        MethodVisitor out = super.visitMethod(
                isSynchronized ? access & ~Opcodes.ACC_SYNCHRONIZED : access,
                name,
                descriptor,
                signature,
                exceptions);
        if (isSynchronized) {
            out = new SynchronizedMethod(out, access, name, descriptor);
        } else if (name.equals("<clinit>")) {
            out = new Initializer(out);
        } else if (isHandler) {
            out = new LoggingHandler(out);
        }
        return new CallSites(new CatchAlls(out));
    }

    /** Whether the class has a method with the name and descriptor of a call. */
    private boolean declares(Call call) {
        Set<String> declared = new TreeSet<>();
        original.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public @Nullable MethodVisitor visitMethod(
                            int access,
                            String name,
                            String descriptor,
                            @Nullable String signature,
                            String @Nullable [] exceptions) {
                        declared.add(name + descriptor);
                        return null;
                    }
                },
                ClassReader.SKIP_CODE);
        return declared.contains(call.name() + call.descriptor());
    }

    /** Adds a static method to the class, and returns its call. */
    private Call bridge(String descriptor, Consumer<Bridge> body) {
        String name = "biplane$" + bridges++;
        Bridge bridge = new Bridge(
                super.visitMethod(GENERATED | Opcodes.ACC_STATIC, name, descriptor, null, null),
                descriptor);
        bridge.code().visitCode();
        body.accept(bridge);
        bridge.end();
        return new Call(Opcodes.INVOKESTATIC, className, name, descriptor, isInterface);
    }

    private final class CallSites extends MethodVisitor {
        CallSites(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            super.visitTypeInsn(
                    opcode, opcode == Opcodes.NEW ? Replacements.substitute(type) : type);
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.MONITORENTER) {
                super.visitInsn(Opcodes.DUP);
                BEFORE_MONITOR.emit(mv);
            }
            super.visitInsn(opcode);
        }

        @Override
        public void visitMethodInsn(
                int opcode, String owner, String name, String descriptor, boolean onInterface) {
            Call call = new Call(opcode, owner, name, descriptor, onInterface);
            boolean isSuperCall = opcode == Opcodes.INVOKESPECIAL && !call.isConstructor();
            Replacement replacement = replacements.of(call);
            // A hook would call the overriding method, so a call of super must stay if there is
            // one.
            if (replacement instanceof Inline inline && !(isSuperCall && declares(call))) {
                inline.code().accept(mv);
            } else if (replacement instanceof Bridged bridged && !isSuperCall && canBridge(call)) {
                bridge(call.asStatic(Type.getObjectType(owner)), bridged.body()).emit(mv);
            } else {
                call.emit(mv);
            }
        }

        /** {@code Random.next} is protected, and old interfaces have no static methods. */
        private boolean canBridge(Call call) {
            return !call.name().equals("next") && (!isInterface || version >= Opcodes.V1_8);
        }

        /** A method reference is redirected to a generated method that makes the replaced call. */
        @Override
        public void visitInvokeDynamicInsn(
                String name, String descriptor, Handle bootstrap, Object... arguments) {
            if (isLambda(bootstrap, arguments)
                    && arguments[1] instanceof Handle target
                    && target.getTag() != Opcodes.H_INVOKESPECIAL
                    && replacements.of(Call.of(target)) != null) {
                Call call = Call.of(target);
                Type[] captured = Type.getArgumentTypes(descriptor);
                Type receiver =
                        captured.length > 0 ? captured[0] : Type.getObjectType(call.owner());
                Call generated = bridge(call.asStatic(receiver), bridge -> forward(call, bridge));
                arguments[1] = new Handle(
                        Opcodes.H_INVOKESTATIC,
                        className,
                        generated.name(),
                        generated.descriptor(),
                        isInterface);
            }
            super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
        }

        /** A serializable lambda is looked up by its target's name, which must therefore stay. */
        private boolean isLambda(Handle bootstrap, Object[] arguments) {
            return bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")
                    && !(arguments.length > 3
                            && ((Integer) arguments[3] & LambdaMetafactory.FLAG_SERIALIZABLE) != 0);
        }

        private void forward(Call call, Bridge bridge) {
            MethodVisitor rewritten = new CallSites(bridge.code());
            if (call.isConstructor()) {
                rewritten.visitTypeInsn(Opcodes.NEW, call.owner());
                rewritten.visitInsn(Opcodes.DUP);
            }
            bridge.loadFrom(0);
            call.emit(rewritten);
        }

        @Override
        public void visitMaxs(int maxStack, int maxLocals) {
            super.visitMaxs(maxStack + Bridge.EXTRA_STACK, maxLocals);
        }
    }

    /**
     * The JVM enters a method's monitor before its first instruction. The code therefore moves to a
     * private synchronized method, which the original calls after the hook.
     */
    private final class SynchronizedMethod extends MethodVisitor {
        private final boolean isStatic;
        private final Call body;

        SynchronizedMethod(MethodVisitor original, int access, String name, String descriptor) {
            super(Opcodes.ASM9, original);
            this.isStatic = (access & Opcodes.ACC_STATIC) != 0;
            this.body = new Call(
                    isStatic ? Opcodes.INVOKESTATIC : Opcodes.INVOKESPECIAL,
                    className,
                    name + "$synchronized",
                    descriptor,
                    false);
        }

        /** Annotations come before the code, and so stay with the original. */
        @Override
        public void visitCode() {
            Type owner = Type.getObjectType(className);
            Bridge original = new Bridge(mv, body.asStatic(owner));
            mv.visitCode();
            if (isStatic) {
                mv.visitLdcInsn(owner);
            } else {
                original.load(0, 1);
            }
            BEFORE_MONITOR.emit(mv);
            original.loadFrom(0);
            body.emit(mv);
            original.end();
            int access = GENERATED | Opcodes.ACC_SYNCHRONIZED | (isStatic ? Opcodes.ACC_STATIC : 0);
            mv = cv.visitMethod(access, body.name(), body.descriptor(), null, null);
            mv.visitCode();
        }
    }

    /** Reports the start and the end of a class initializer. */
    private final class Initializer extends MethodVisitor {
        private final Label start = new Label();

        Initializer(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitCode() {
            super.visitCode();
            super.visitLdcInsn(className);
            ENTER_INITIALIZER.emit(mv);
            super.visitLabel(start);
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.RETURN) {
                EXIT_INITIALIZER.emit(mv);
            }
            super.visitInsn(opcode);
        }

        /** The handler is added last, so that the initializer's own handlers come first. */
        @Override
        public void visitMaxs(int maxStack, int maxLocals) {
            Label handler = new Label();
            super.visitTryCatchBlock(start, handler, handler, null);
            super.visitLabel(handler);
            if (version >= Opcodes.V1_6) {
                super.visitFrame(
                        Opcodes.F_FULL, 0, new Object[0], 1, new Object[] {"java/lang/Throwable"});
            }
            EXIT_INITIALIZER.emit(mv);
            super.visitInsn(Opcodes.ATHROW);
            super.visitMaxs(maxStack, maxLocals);
        }
    }
}
