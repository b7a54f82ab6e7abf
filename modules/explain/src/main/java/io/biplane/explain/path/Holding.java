package io.biplane.explain.path;

/** A mark of an operation that another one waited for. */
record Holding(String client, StageReached mark) {}
