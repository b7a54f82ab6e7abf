package io.biplane.sql.ast;

import io.biplane.sql.ast.Query.Name;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** The multi-region clauses of CREATE DATABASE, as written. */
@NullMarked
public record RegionOptions(
        Optional<Name> primary,
        List<Name> regions,
        Optional<SurvivalGoal> goal,
        Optional<Name> secondary) {
    public boolean isEmpty() {
        return primary.isEmpty() && regions.isEmpty() && goal.isEmpty() && secondary.isEmpty();
    }
}
