package io.biplane.junit.instance;

import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;

/** Refuses Biplane's annotations on a test of another kind, which would pass without them. */
public final class OtherTests implements BeforeEachCallback {
    @Override
    public void beforeEach(ExtensionContext context) {
        if (context.getTags().contains("biplane")) {
            return;
        }
        Method method = context.getRequiredTestMethod();
        for (Annotation written : method.getAnnotations()) {
            if (AnnotationSupport.findRepeatableAnnotations(
                            written.annotationType(), ExtendWith.class)
                    .stream()
                    .anyMatch(extended -> List.of(extended.value()).contains(OtherTests.class))) {
                throw new ExtensionConfigurationException(
                        context.getRequiredTestClass().getSimpleName() + "." + method.getName()
                                + ": @" + written.annotationType().getSimpleName()
                                + " does nothing to this test: make it a @BiplaneTest");
            }
        }
    }
}
