package io.biplane.explain.path;

/** A step of a way, or a way that branches off there. */
sealed interface Item permits StageReached, Way {}
