package io.biplane.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.InstanceofCheck;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.ReferencedClassObject;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.kernel.trace.StateChange;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The compiler finds no gaps in a chain of {@code instanceof}, and in Akka a forgotten message is
 * silent. So who tells apart the kinds of a sealed type names each of them: by {@code instanceof},
 * by {@code onMessage(Kind.class, …)}, or by a cast whose result is used.
 */
class SealedTypesTest {
    /** Kinds that fall through on purpose, each with the reason. */
    private static final Map<String, String> OTHERWISE = new TreeMap<>();

    static {
        OTHERWISE.put(
                "io.biplane.scenario.script.Execution$End",
                "has no fields; the compiler checks the switch that handles it");
        OTHERWISE.put(
                "io.biplane.node.drain.DrainOutcome$TimedOut",
                "told to the user as it prints itself");
        OTHERWISE.put(
                "io.biplane.scenario.timeline.Refusal$ByText",
                "fits every verb that can be refused");
    }

    @Test
    void every_kind_of_a_type_that_is_told_apart_is_named() {
        Set<String> askedFor = union(named(false));
        Set<String> named = union(named(true));
        List<String> forgotten = new ArrayList<>();
        int toldApart = 0;
        for (JavaClass type : MainClasses.written()) {
            Class<?> loaded = MainClasses.load(type);
            // Who observes state changes picks out some; StateChangesTest holds that each has its
            // word.
            if (!loaded.isSealed() || StateChange.class.isAssignableFrom(loaded)) {
                continue;
            }
            boolean isToldApart = Stream.of(loaded.getPermittedSubclasses())
                    .map(Class::getName)
                    .anyMatch(askedFor::contains);
            if (isToldApart) {
                toldApart++;
                forgotten.addAll(missing(loaded, named));
            }
        }
        assertThat(toldApart).as("sealed types whose kinds are told apart").isGreaterThan(80);
        assertThat(forgotten)
                .as("kinds that nothing names: name them, or say in OTHERWISE why they fall"
                        + " through")
                .containsExactlyInAnyOrderElementsOf(OTHERWISE.keySet());
    }

    /**
     * {@link InvariantViolation#noCase} ends a chain that is meant to be complete; here that is
     * held place by place.
     */
    @Test
    void a_chain_that_ends_in_noCase_names_every_kind() {
        Map<String, Set<String>> named = named(true);
        List<String> gaps = new ArrayList<>();
        int chains = 0;
        for (JavaClass type : MainClasses.written()) {
            for (JavaMethodCall call : type.getMethodCallsFromSelf()) {
                if (!call.getTarget().getName().equals("noCase")) {
                    continue;
                }
                chains++;
                List<Class<?>> sealed = call.getOrigin().getRawParameterTypes().stream()
                        .filter(parameter -> parameter.getName().startsWith("io.biplane."))
                        .<Class<?>>map(MainClasses::load)
                        .filter(Class::isSealed)
                        .toList();
                if (sealed.isEmpty()) {
                    gaps.add(call.getOrigin().getFullName() + " has no parameter of a sealed type");
                }
                for (Class<?> parameter : sealed) {
                    missing(parameter, named.get(outermost(type)))
                            .forEach(
                                    kind -> gaps.add(call.getOrigin().getFullName() + ": " + kind));
                }
            }
        }
        assertThat(chains).as("chains found").isGreaterThan(10);
        assertThat(gaps).as("kinds without a case").isEmpty();
    }

    /**
     * Kinds, at any depth, that {@code named} has neither by themselves nor by a type above them.
     */
    private static List<String> missing(Class<?> sealed, Set<String> named) {
        List<String> missing = new ArrayList<>();
        for (Class<?> kind : sealed.getPermittedSubclasses()) {
            if (!named.contains(kind.getName())) {
                if (kind.isSealed()) {
                    missing.addAll(missing(kind, named));
                } else {
                    missing.add(kind.getName());
                }
            }
        }
        return missing;
    }

    private static Set<String> union(Map<String, Set<String>> named) {
        Set<String> all = new TreeSet<>();
        named.values().forEach(all::addAll);
        return all;
    }

    /** By outermost class, the types it asks for, and those it has cast to. */
    private static Map<String, Set<String>> named(boolean withCasts) {
        Map<String, Set<String>> named = new TreeMap<>();
        for (JavaClass type : MainClasses.ALL) {
            Set<String> here = named.computeIfAbsent(outermost(type), name -> new TreeSet<>());
            for (InstanceofCheck check : type.getInstanceofChecks()) {
                here.add(check.getRawType().getName());
            }
            for (ReferencedClassObject reference : type.getReferencedClassObjects()) {
                here.add(reference.getRawType().getName());
            }
            for (JavaMethodCall call : type.getMethodCallsFromSelf()) {
                // A component that is read shows a cast to the kind; its own file does not count.
                if (withCasts && !outermost(call.getTargetOwner()).equals(outermost(type))) {
                    here.add(call.getTargetOwner().getName());
                }
            }
        }
        return named;
    }

    private static String outermost(JavaClass type) {
        return type.getName().split("\\$")[0];
    }
}
