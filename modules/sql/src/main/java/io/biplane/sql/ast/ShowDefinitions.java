package io.biplane.sql.ast;

import io.biplane.sql.ast.Query.Name;

import org.jspecify.annotations.NullMarked;

/** Statements that list the definitions of indexes, of regions, or of all objects of a kind. */
@NullMarked
public sealed interface ShowDefinitions extends Statement.Schema
        permits ShowDefinitions.TableIndexes,
                ShowDefinitions.DatabaseIndexes,
                ShowDefinitions.CreateAll,
                ShowRegions {
    /** SHOW INDEX of one table. */
    record TableIndexes(Query.TableName table, boolean hasComments) implements ShowDefinitions {}

    record DatabaseIndexes(Name database, boolean hasComments) implements ShowDefinitions {}

    /** SHOW CREATE ALL, of the current database. Tables include views and sequences. */
    enum CreateAll implements ShowDefinitions {
        TABLES,
        SCHEMAS,
        TYPES
    }
}
