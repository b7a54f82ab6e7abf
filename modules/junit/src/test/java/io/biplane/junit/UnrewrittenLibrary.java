package io.biplane.junit;

/** Stands for a library that the agent excludes, as it does this package. */
public final class UnrewrittenLibrary {
    private UnrewrittenLibrary() {}

    public static void inBackground(Runnable task) {
        Thread.ofPlatform().name("stranger").daemon().start(task);
    }
}
