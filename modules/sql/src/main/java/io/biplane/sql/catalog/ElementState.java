package io.biplane.sql.catalog;

import org.jspecify.annotations.NullMarked;

/**
 * How far a column or index is in use. Servers learn of a descriptor version at different times, so
 * an element moves one state per version, and neighboring states are safe together. Source: Rae et
 * al., Online, Asynchronous Schema Change in F1, 2013.
 */
@NullMarked
public enum ElementState {
    /** Writers remove its data and add none. */
    DELETE_ONLY,
    /** Writers maintain it, and queries do not see it. */
    WRITE_ONLY,
    PUBLIC
}
