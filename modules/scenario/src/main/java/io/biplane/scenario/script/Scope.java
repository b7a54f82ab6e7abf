package io.biplane.scenario.script;

import io.biplane.base.random.SimRandom;

import java.util.SortedMap;
import java.util.TreeMap;

/** The variables and the random state of an {@link Execution} while it advances. */
final class Scope {
    /** The increment of SplitMix64. */
    private static final long GAMMA = 0x9e3779b97f4a7c15L;

    private SortedMap<String, Object> variables;
    private boolean isCopied;
    private long randomState;

    /** @param variables are copied before the first change */
    Scope(SortedMap<String, Object> variables, long randomState) {
        this.variables = variables;
        this.randomState = randomState;
    }

    SortedMap<String, Object> variables() {
        return variables;
    }

    long randomState() {
        return randomState;
    }

    Object value(String name) {
        Object value = variables.get(name);
        if (value == null) {
            throw new ScriptError("42704", "the variable :" + name + " is not defined");
        }
        return value instanceof String text ? Values.parse(text) : value;
    }

    void set(String name, Object value) {
        if (!isCopied) {
            variables = new TreeMap<>(variables);
            isCopied = true;
        }
        variables.put(name, value);
    }

    long nextLong() {
        randomState += GAMMA;
        return SimRandom.mix(randomState);
    }

    /** Uniform in (0, 1]. */
    double nextDouble() {
        return ((nextLong() >>> 11) + 1) * 0x1p-53;
    }
}
