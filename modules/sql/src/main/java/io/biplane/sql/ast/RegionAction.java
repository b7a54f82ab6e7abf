package io.biplane.sql.ast;

import io.biplane.sql.ast.Query.Name;

import org.jspecify.annotations.NullMarked;

/** What ALTER DATABASE does to the regions of a database. */
@NullMarked
public sealed interface RegionAction {
    /** The end of the command tag. */
    default String tag() {
        return switch (this) {
            case SetPrimary _ -> "PRIMARY REGION";
            case Add _ -> "ADD REGION";
            case Drop _ -> "DROP REGION";
            case SetSecondary _ -> "SET SECONDARY REGION";
            case DropSecondary _ -> "DROP SECONDARY REGION";
            case Survive _ -> "SURVIVE";
        };
    }

    record SetPrimary(Name region) implements RegionAction {}

    record Add(boolean isIfNotExists, Name region) implements RegionAction {}

    record Drop(boolean isIfExists, Name region) implements RegionAction {}

    record SetSecondary(Name region) implements RegionAction {}

    record DropSecondary(boolean isIfExists) implements RegionAction {}

    record Survive(SurvivalGoal goal) implements RegionAction {}
}
