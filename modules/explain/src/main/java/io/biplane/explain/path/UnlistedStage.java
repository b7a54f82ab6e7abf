package io.biplane.explain.path;

import io.biplane.kernel.trace.Stage;

import org.jspecify.annotations.NullMarked;

/** Stands for a stage that this package has no rule for. It is reported by its name and target. */
@NullMarked
record UnlistedStage(String name) implements Stage {}
