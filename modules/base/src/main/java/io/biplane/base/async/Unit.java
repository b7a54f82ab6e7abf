package io.biplane.base.async;

/** The value of a promise that only says when its work has ended. */
public enum Unit {
    UNIT
}
