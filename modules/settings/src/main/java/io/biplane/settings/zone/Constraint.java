package io.biplane.settings.zone;

/** A locality tier that a node must have ({@code +region=us-east}) or must not have ({@code -}). */
public record Constraint(boolean isRequired, String key, String value) {
    @Override
    public String toString() {
        return (isRequired ? "+" : "-") + key + "=" + value;
    }
}
