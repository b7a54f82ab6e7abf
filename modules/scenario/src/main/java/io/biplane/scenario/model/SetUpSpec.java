package io.biplane.scenario.model;

import io.biplane.scenario.script.SqlStatement;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * One SQL file that runs in a session of its own before time zero.
 *
 * @param virtualCluster {@code east.main} where there are several clusters
 * @param database which is created if it does not exist; empty for the default one
 * @param continues whether it runs in the database that {@code USE} has chosen in the files before
 */
@NullMarked
public record SetUpSpec(
        String virtualCluster,
        Optional<String> database,
        boolean continues,
        List<SqlStatement> statements) {
    public SetUpSpec {
        statements = List.copyOf(statements);
    }
}
