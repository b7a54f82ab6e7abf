package io.biplane.jdbc.agent;

import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

import java.lang.reflect.Method;

/** An instruction that calls a method or constructor. Names are in the JVM's internal form. */
record Call(int opcode, String owner, String name, String descriptor, boolean isInterface) {
    static Call of(Method method) {
        return new Call(
                Opcodes.INVOKESTATIC,
                Type.getInternalName(method.getDeclaringClass()),
                method.getName(),
                Type.getMethodDescriptor(method),
                false);
    }

    /** The call of a static hook, by its class, name and parameter types. */
    static Call of(Class<?> owner, String name, Class<?>... parameters) {
        try {
            return of(owner.getMethod(name, parameters));
        } catch (NoSuchMethodException missing) {
            throw new IllegalArgumentException(missing);
        }
    }

    /** The call that a method reference stands for. */
    static Call of(Handle handle) {
        int opcode = switch (handle.getTag()) {
            case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
            case Opcodes.H_INVOKEVIRTUAL -> Opcodes.INVOKEVIRTUAL;
            case Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEINTERFACE;
            default -> Opcodes.INVOKESPECIAL;
        };
        return new Call(
                opcode,
                handle.getOwner(),
                handle.getName(),
                handle.getDesc(),
                handle.isInterface());
    }

    boolean isStatic() {
        return opcode == Opcodes.INVOKESTATIC;
    }

    boolean isConstructor() {
        return name.equals("<init>");
    }

    Call on(String other) {
        return new Call(opcode, other, name, descriptor, isInterface);
    }

    /** The overload that has one more parameter, at the end. */
    Call withLast(Class<?> parameter) {
        return taking(descriptor.replace(")", Type.getDescriptor(parameter) + ")"));
    }

    Call taking(String other) {
        return new Call(opcode, owner, name, other, isInterface);
    }

    /** The descriptor of a static method that takes the same operands and has the same result. */
    String asStatic(Type receiver) {
        if (isConstructor()) {
            return Type.getMethodDescriptor(
                    Type.getObjectType(owner), Type.getArgumentTypes(descriptor));
        }
        return isStatic() ? descriptor : "(" + receiver.getDescriptor() + descriptor.substring(1);
    }

    void emit(MethodVisitor code) {
        code.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }
}
