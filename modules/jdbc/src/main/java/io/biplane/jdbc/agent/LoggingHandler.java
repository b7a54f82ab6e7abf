package io.biplane.jdbc.agent;

import io.biplane.jdbc.thread.Turns;

import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

import java.util.Map;

/**
 * A library's default handler that only logs what a task throws. It is rewritten to tell the run
 * too, or a failed assertion in the task would go unnoticed.
 */
final class LoggingHandler extends MethodVisitor {
    /** Classes, each with its instance method whose first parameter is the exception. */
    static final Map<String, String> METHODS = Map.of(
            "org/springframework/aop/interceptor/SimpleAsyncUncaughtExceptionHandler",
            "handleUncaughtException",
            "org/springframework/scheduling/support/TaskUtils$LoggingErrorHandler",
            "handleError");

    private static final Call LOGGED = Call.of(Turns.class, "loggedByLibrary", Throwable.class);

    LoggingHandler(MethodVisitor next) {
        super(Opcodes.ASM9, next);
    }

    @Override
    public void visitCode() {
        super.visitCode();
        super.visitVarInsn(Opcodes.ALOAD, 1);
        LOGGED.emit(mv);
    }
}
