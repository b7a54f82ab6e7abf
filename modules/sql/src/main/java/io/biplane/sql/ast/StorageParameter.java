package io.biplane.sql.ast;

import io.biplane.sql.ast.Query.Name;

import org.jspecify.annotations.NullMarked;

/** @param value the string {@code 'on'} for the word ON, and if none is written */
@NullMarked
public record StorageParameter(Name name, Expr value) {}
