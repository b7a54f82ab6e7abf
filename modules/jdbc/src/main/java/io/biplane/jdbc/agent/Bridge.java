package io.biplane.jdbc.agent;

import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * The body of a generated method that passes its parameters on.
 *
 * @param descriptor has the receiver as its first parameter if the method has one
 */
record Bridge(MethodVisitor code, String descriptor) {
    /** The most that a replacement pushes beyond the operands of the call that it replaces. */
    static final int EXTRA_STACK = 4;

    /** Pushes the parameters from an index on. */
    void loadFrom(int first) {
        load(first, Type.getArgumentCount(descriptor));
    }

    /** Pushes the parameters with indexes from {@code first} to before {@code end}. */
    void load(int first, int end) {
        Type[] parameters = Type.getArgumentTypes(descriptor);
        int slot = 0;
        for (int i = 0; i < end; i++) {
            if (i >= first) {
                code.visitVarInsn(parameters[i].getOpcode(Opcodes.ILOAD), slot);
            }
            slot += parameters[i].getSize();
        }
    }

    /** Returns the value on the stack and ends the method. */
    void end() {
        int slots = Type.getArgumentsAndReturnSizes(descriptor) >> 2;
        code.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
        code.visitMaxs(slots + EXTRA_STACK, slots);
        code.visitEnd();
    }
}
