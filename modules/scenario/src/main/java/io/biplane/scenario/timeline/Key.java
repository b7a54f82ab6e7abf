package io.biplane.scenario.timeline;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The key from which a component of a verb is read. It is required, unless it has a default or the
 * component is an {@code Optional}.
 *
 * <p>A component without this annotation is one of the {@link CommonKeys}, or a record whose own
 * components are keys of the verb.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Key {
    String name();

    Form form();

    /** Whether a seed may draw the value, from a range or from choices. */
    boolean isDrawn() default false;

    /** The default, as it would be written; empty if there is none. */
    String otherwise() default "";

    /** For the reference, without the default. */
    String doc();
}
