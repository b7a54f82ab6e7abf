package io.biplane.jdbc.agent;

import io.biplane.jdbc.thread.AppThread;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

import java.util.ArrayList;
import java.util.List;

/**
 * Calls {@link AppThread#caught} at the start of each handler of {@code Throwable} or
 * {@code Error}. The call goes after the handler's frame, so classes without frames get none.
 */
final class CatchAlls extends MethodVisitor {
    private static final Call CAUGHT = Call.of(AppThread.class, "caught", Throwable.class);

    private final List<Label> handlers = new ArrayList<>();
    private boolean isAtHandler;

    CatchAlls(MethodVisitor next) {
        super(Opcodes.ASM9, next);
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
        if ("java/lang/Throwable".equals(type) || "java/lang/Error".equals(type)) {
            handlers.add(handler);
        }
        super.visitTryCatchBlock(start, end, handler, type);
    }

    @Override
    public void visitLabel(Label label) {
        isAtHandler = handlers.contains(label);
        super.visitLabel(label);
    }

    @Override
    public void visitFrame(
            int type, int locals, Object @Nullable [] local, int depth, Object @Nullable [] stack) {
        super.visitFrame(type, locals, local, depth, stack);
        if (isAtHandler) {
            super.visitInsn(Opcodes.DUP);
            CAUGHT.emit(mv);
        }
    }
}
