package io.biplane.junit.bytecode;

import io.biplane.junit.bytecode.ClassCode.Kind;

import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ModifierSupport;
import org.objectweb.asm.Type;

import java.lang.reflect.Field;
import java.util.List;

/**
 * Finds extensions in fields that a test uses and JUnit never calls: each seed has an instance of
 * its own. What soft assertions collect there would fail nothing.
 */
public final class UnseenExtensions {
    private UnseenExtensions() {}

    /**
     * Lets a test pass that calls none; other tests of its class may.
     *
     * @param classes of which a run has an instance
     * @throws ExtensionConfigurationException with the field, and file and line of a call
     */
    public static void refuse(TestCode code, List<Class<?>> classes) {
        for (Class<?> type : classes) {
            AnnotationSupport.findAnnotatedFields(
                            type, RegisterExtension.class, ModifierSupport::isNotStatic)
                    .forEach(field -> refuse(code, field));
        }
    }

    private static void refuse(TestCode code, Field field) {
        String type = Type.getInternalName(field.getType());
        code.references().stream()
                .filter(call -> call.kind() == Kind.VIRTUAL && call.owner().equals(type))
                .findFirst()
                .ifPresent(call -> {
                    throw new ExtensionConfigurationException(
                            code.name()
                                    + " uses the @RegisterExtension '" + field.getName()
                                    + "', which JUnit does not call for the separate instance of each seed:\n  "
                                    + call.told()
                                    + "\nDo its work in @BeforeEach and @AfterEach; for soft assertions use assertSoftly.");
                });
    }
}
