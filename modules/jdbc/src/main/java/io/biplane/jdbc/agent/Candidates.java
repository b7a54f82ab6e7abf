package io.biplane.jdbc.agent;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;

import java.util.BitSet;

/**
 * Finds the methods of a class that may need rewriting, without decoding their code. Most classes
 * have none, and the other methods are copied as bytes. The layout is that of JVMS chapter 4.
 */
final class Candidates {
    private static final int METHOD_REF = 10;
    private static final int INTERFACE_METHOD_REF = 11;
    private static final int METHOD_HANDLE = 15;

    private final ClassReader reader;
    private final char[] buffer;

    /** Indexes in the constant pool of the methods whose calls are replaced. */
    private final BitSet replaced = new BitSet();

    private boolean hasReplacedHandle;

    private Candidates(ClassReader reader) {
        this.reader = reader;
        this.buffer = new char[reader.getMaxStringLength()];
    }

    /** The positions of those methods in the class file. A few may turn out to need no change. */
    static BitSet of(ClassReader reader, Replacements replacements) {
        Candidates candidates = new Candidates(reader);
        candidates.readConstants(replacements);
        return candidates.readMethods();
    }

    private void readConstants(Replacements replacements) {
        BitSet handled = new BitSet();
        for (int index = 1; index < reader.getItemCount(); index++) {
            int at = reader.getItem(index);
            int tag = at == 0 ? 0 : reader.readByte(at - 1);
            if (tag == METHOD_HANDLE) {
                handled.set(reader.readUnsignedShort(at + 1));
            } else if (tag == METHOD_REF || tag == INTERFACE_METHOD_REF) {
                int signature = reader.getItem(reader.readUnsignedShort(at + 2));
                String name = reader.readUTF8(signature, buffer);
                if (Replacements.mayReplace(name)
                        && replacements.replaces(
                                reader.readClass(at, buffer),
                                name,
                                reader.readUTF8(signature + 2, buffer))) {
                    replaced.set(index);
                }
            }
        }
        hasReplacedHandle = handled.intersects(replaced);
    }

    private BitSet readMethods() {
        int at = reader.header + 8 + 2 * reader.readUnsignedShort(reader.header + 6);
        int fields = reader.readUnsignedShort(at);
        at += 2;
        for (int field = 0; field < fields; field++) {
            at = endOfMember(at);
        }
        int count = reader.readUnsignedShort(at);
        at += 2;
        BitSet methods = new BitSet();
        for (int method = 0; method < count; method++) {
            methods.set(method, isCandidate(at));
            at = endOfMember(at);
        }
        return methods;
    }

    private int endOfMember(int member) {
        int at = member + 8;
        for (int left = reader.readUnsignedShort(member + 6); left > 0; left--) {
            at += 6 + reader.readInt(at + 2);
        }
        return at;
    }

    private boolean isCandidate(int method) {
        int access = reader.readUnsignedShort(method);
        if ((access & Opcodes.ACC_SYNCHRONIZED) != 0
                || (access & Opcodes.ACC_STATIC) != 0
                        && reader.readUTF8(method + 2, buffer).equals("<clinit>")) {
            return true;
        }
        int at = method + 8;
        for (int left = reader.readUnsignedShort(method + 6); left > 0; left--) {
            if (reader.readUTF8(at, buffer).equals("Code")) {
                return mayHaveInstruction(at + 14, at + 14 + reader.readInt(at + 10));
            }
            at += 6 + reader.readInt(at + 2);
        }
        return false;
    }

    /** Takes each byte for an opcode, also those of operands. */
    private boolean mayHaveInstruction(int start, int end) {
        for (int at = start; at < end; at++) {
            int opcode = reader.readByte(at);
            if (opcode >= Opcodes.INVOKEVIRTUAL
                    && (opcode == Opcodes.MONITORENTER
                            || opcode == Opcodes.INVOKEDYNAMIC && hasReplacedHandle
                            || opcode <= Opcodes.INVOKEINTERFACE
                                    && replaced.get(reader.readUnsignedShort(at + 1)))) {
                return true;
            }
        }
        return false;
    }
}
