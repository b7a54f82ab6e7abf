package io.biplane.explain.path;

import io.biplane.kernel.trace.Stage;

/** Stands for items that a full way has dropped. */
enum Forgotten implements Stage {
    MIDDLE
}
