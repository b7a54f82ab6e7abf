package io.biplane.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;

import io.biplane.base.async.Promise;

import org.junit.jupiter.api.Test;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.List;

/**
 * A discarded promise takes its failure with it. Error Prone sees only calls of the library's own
 * methods, so this test reads the bytecode for every other call that returns a promise.
 */
class DroppedPromisesTest {
    private static final ClassDesc PROMISE = ClassDesc.of(Promise.class.getName());

    @Test
    void no_main_code_discards_a_promise() {
        assertThat(MainClasses.written()).isNotEmpty();
        List<String> drops = new ArrayList<>();
        for (JavaClass type : MainClasses.ALL) {
            drops.addAll(drops(type));
        }
        assertThat(drops.stream().sorted().toList())
                .as("discarded promises: end each with onComplete, detach or ignoreFailure")
                .isEmpty();
    }

    @Test
    void a_statement_a_lambda_and_a_method_reference_are_found() {
        assertThat(drops(new ClassFileImporter().importClass(Sample.class)))
                .map(drop -> drop.substring(drop.lastIndexOf(' ') + 1))
                .containsExactlyInAnyOrder("statement", "lambda$lambda$0", "reference");
    }

    private static List<String> drops(JavaClass loaded) {
        ClassModel type = MainClasses.bytecode(loaded);
        List<String> drops = new ArrayList<>();
        for (MethodModel method : type.methods()) {
            int line = 0;
            boolean isPromiseOnTop = false;
            for (CodeElement element :
                    method.code().map(CodeModel::elementList).orElse(List.of())) {
                if (element instanceof LineNumber number) {
                    line = number.line();
                } else if (element instanceof Instruction instruction) {
                    if ((isPromiseOnTop && instruction.opcode() == Opcode.POP)
                            || isVoidReferenceToAPromise(instruction)) {
                        drops.add("%s:%d in %s"
                                .formatted(
                                        type.thisClass().asInternalName(),
                                        line,
                                        method.methodName()));
                    }
                    isPromiseOnTop = instruction instanceof InvokeInstruction call
                            && call.typeSymbol().returnType().equals(PROMISE);
                }
            }
        }
        return drops;
    }

    /** The lambda factory's first arguments are the interface's method and its implementation. */
    private static boolean isVoidReferenceToAPromise(Instruction instruction) {
        return instruction instanceof InvokeDynamicInstruction link
                && link.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")
                && link.bootstrapArgs().get(0) instanceof MethodTypeDesc declared
                && declared.returnType().equals(ConstantDescs.CD_void)
                && link.bootstrapArgs().get(1) instanceof MethodHandleDesc target
                && target.invocationType().returnType().equals(PROMISE);
    }

    abstract static class Sample {
        abstract Promise<String> work();

        void statement() {
            work();
        }

        Runnable lambda() {
            return () -> work();
        }

        Runnable reference() {
            return this::work;
        }

        void detached() {
            work().detach();
        }
    }
}
