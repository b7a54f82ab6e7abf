package io.biplane.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.domain.JavaMethodCall;

import io.biplane.kernel.trace.StateChange;

import org.junit.jupiter.api.Test;

import java.lang.classfile.Attributes;
import java.lang.classfile.constantpool.ClassEntry;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The dispatch on sealed types that the compiler does not check: an actor's handlers, where a
 * forgotten message is silent, and chains of {@code instanceof}.
 */
class SealedTypesTest {
    /** The modelled system dispatches by {@code switch}. */
    private static final Pattern SWITCHED =
            Pattern.compile("io\\.biplane\\.(raft|kv|kvserver|sql|sqlserver|recovery|node)\\..*");

    /** Kinds that fall through a chain on purpose, each with the reason. */
    private static final Map<String, String> OTHERWISE = Map.of(
            "io.biplane.scenario.timeline.Refusal$ByText", "fits every verb that can be refused");

    /** Only code that builds a {@code Receive} counts, so a sender cannot hide a gap. */
    @Test
    void an_actor_has_a_handler_for_each_of_its_messages() {
        Set<String> byClass = new TreeSet<>();
        Set<String> handled = new TreeSet<>();
        MainClasses.ALL.stream()
                .flatMap(type -> type.getCodeUnits().stream())
                .filter(code -> code.getMethodCallsFromSelf().stream()
                        .anyMatch(call -> call.getName().startsWith("onMessage")))
                .forEach(code -> {
                    code.getReferencedClassObjects()
                            .forEach(kind -> byClass.add(kind.getRawType().getName()));
                    code.getFieldAccesses().stream()
                            .map(JavaFieldAccess::getTargetOwner)
                            .filter(JavaClass::isEnum)
                            .forEach(kind -> handled.add(kind.getName()));
                });
        handled.addAll(byClass);
        List<Class<?>> protocols = sealedTypesWithAKindIn(byClass).toList();

        assertThat(protocols).as("actors' protocols").hasSizeGreaterThan(20);
        assertThat(protocols.stream()
                        .filter(type -> !handled.contains(type.getName()))
                        .flatMap(type -> missing(type, handled)))
                .as("messages without a handler")
                .isEmpty();
    }

    @Test
    void every_kind_of_a_type_that_chains_test_is_named() {
        Set<String> tested = new TreeSet<>();
        Set<String> named = new TreeSet<>();
        for (JavaClass type : MainClasses.ALL) {
            type.getInstanceofChecks()
                    .forEach(check -> tested.add(check.getRawType().getName()));
            type.getReferencedClassObjects()
                    .forEach(kind -> named.add(kind.getRawType().getName()));
            // A component that is read shows a cast to the kind; its own file does not count.
            type.getMethodCallsFromSelf().stream()
                    .map(JavaMethodCall::getTargetOwner)
                    .filter(owner -> !outermost(owner).equals(outermost(type)))
                    .forEach(owner -> named.add(owner.getName()));
            caseLabels(type).forEach(named::add);
        }
        named.addAll(tested);
        // An observer picks out some state changes; StateChangesTest checks those.
        List<Class<?>> chained = sealedTypesWithAKindIn(tested)
                .filter(type -> !SWITCHED.matcher(type.getName()).matches())
                .filter(type -> !StateChange.class.isAssignableFrom(type))
                .toList();

        assertThat(chained).as("sealed types in chains").hasSizeGreaterThan(20);
        assertThat(chained.stream().flatMap(type -> missing(type, named)))
                .as(
                        "kinds that nothing names: name them, or say in OTHERWISE why they fall through")
                .containsExactlyInAnyOrderElementsOf(OTHERWISE.keySet());
    }

    private static Stream<Class<?>> sealedTypesWithAKindIn(Set<String> kinds) {
        return MainClasses.written().stream()
                // Before loading: some classes need an optional library, such as Spring.
                .filter(type -> MainClasses.bytecode(type)
                        .findAttribute(Attributes.permittedSubclasses())
                        .isPresent())
                .<Class<?>>map(MainClasses::load)
                .filter(type -> Stream.of(type.getPermittedSubclasses())
                        .map(Class::getName)
                        .anyMatch(kinds::contains));
    }

    /**
     * Kinds, at any depth, that {@code named} has neither by themselves nor by a type above them.
     */
    private static Stream<String> missing(Class<?> sealed, Set<String> named) {
        return Stream.of(sealed.getPermittedSubclasses())
                .filter(kind -> !named.contains(kind.getName()))
                .flatMap(
                        kind -> kind.isSealed() ? missing(kind, named) : Stream.of(kind.getName()));
    }

    /** The types of a pattern switch's cases are the arguments of its bootstrap method. */
    private static Stream<String> caseLabels(JavaClass type) {
        return MainClasses.bytecode(type).findAttribute(Attributes.bootstrapMethods()).stream()
                .flatMap(methods -> methods.bootstrapMethods().stream())
                .filter(method ->
                        method.bootstrapMethod().reference().name().equalsString("typeSwitch"))
                .flatMap(method -> method.arguments().stream())
                .filter(ClassEntry.class::isInstance)
                .map(label -> ((ClassEntry) label).asInternalName().replace('/', '.'));
    }

    private static String outermost(JavaClass type) {
        return type.getName().split("\\$")[0];
    }
}
