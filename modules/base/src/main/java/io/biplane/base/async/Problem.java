package io.biplane.base.async;

/** Why a promise failed: an expected error of any layer, and never a bug. */
public interface Problem {
    /** One line for the user. */
    String message();
}
