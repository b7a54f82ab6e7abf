package io.biplane.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;

import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * No package needs one that needs it: roots of modules and nested packages count like any other.
 */
class PackageCyclesTest {
    @Test
    void packages_have_no_cycles() {
        Map<String, Map<String, String>> uses = uses();
        TreeMap<String, Integer> inCycles = new TreeMap<>();
        for (String from : uses.keySet()) {
            for (String to : uses.get(from).keySet()) {
                if (reaches(uses, to, from)) {
                    inCycles.merge(from + "->" + to, 1, Integer::sum);
                }
            }
        }
        assertThat(inCycles.keySet())
                .as("dependencies that are part of a cycle")
                .isEmpty();
    }

    private static Map<String, Map<String, String>> uses() {
        Map<String, Map<String, String>> uses = new TreeMap<>();
        for (JavaClass type : MainClasses.written()) {
            for (Dependency use : type.getDirectDependenciesFromSelf()) {
                String from = type.getPackageName();
                String to = use.getTargetClass().getPackageName();
                if (to.startsWith("io.biplane.") && !to.equals(from)) {
                    uses.computeIfAbsent(from, name -> new TreeMap<>())
                            .putIfAbsent(to, use.getDescription());
                }
            }
        }
        return uses;
    }

    private static boolean reaches(
            Map<String, Map<String, String>> uses, String from, String goal) {
        TreeSet<String> seen = new TreeSet<>();
        ArrayDeque<String> next = new ArrayDeque<>();
        next.add(from);
        while (!next.isEmpty()) {
            String at = next.remove();
            if (at.equals(goal)) {
                return true;
            }
            if (seen.add(at)) {
                next.addAll(uses.getOrDefault(at, new TreeMap<>()).keySet());
            }
        }
        return false;
    }
}
