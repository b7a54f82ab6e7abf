package io.biplane.scenario.timeline;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a record a verb of the language. Its components are its {@linkplain Key keys}, in their
 * order. The grammar, the JSON Schema, the reference and the {@link VerbFacts} follow from this.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Declared {
    String word();

    VerbFacts.Role role();

    VerbFacts.Course course();

    VerbFacts.Effect effect() default VerbFacts.Effect.NONE;

    VerbFacts.Cost cost();

    VerbFacts.Trait[] traits() default {};

    /** For the reference and {@code biplane list}. */
    String doc();
}
