package io.biplane.sql.catalog;

import org.jspecify.annotations.NullMarked;

/** The name of a stored table within its virtual cluster. The schema is always public. */
@NullMarked
public record QualifiedName(String database, String table) {}
