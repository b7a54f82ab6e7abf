package io.biplane.sql.ast;

import io.biplane.sql.ast.Query.Name;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/** The LOCALITY of a table, as written. */
@NullMarked
public sealed interface LocalityClause {
    int position();

    record Global(int position) implements LocalityClause {}

    /** @param region absent for the primary region */
    record ByTable(Optional<Name> region, int position) implements LocalityClause {}

    /** @param column the one after AS */
    record ByRow(Optional<Name> column, int position) implements LocalityClause {}
}
