package io.biplane.kernel.cpu;

import akka.dispatch.Mailbox;

import io.biplane.kernel.host.Cores;
import io.biplane.kernel.host.CpuAccount;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Whose work an actor does. The actors' message queues extend it. */
@NullMarked
public abstract class TaskOwner {
    @Nullable
    CpuAccount account;

    Cores.Lane lane = Cores.Lane.DIRECT;

    /** Null for a task that is not an actor's. */
    static @Nullable TaskOwner of(@Nullable Runnable task) {
        return task instanceof Mailbox mailbox && mailbox.messageQueue() instanceof TaskOwner owner
                ? owner
                : null;
    }
}
