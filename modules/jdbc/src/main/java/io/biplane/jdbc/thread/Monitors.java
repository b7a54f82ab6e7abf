package io.biplane.jdbc.thread;

import java.util.List;

/**
 * Monitors of application threads. The real monitor is still entered, but only when no waiting
 * thread holds it. Exits are not reported: a thread checks what it holds when it ends its turn.
 */
public final class Monitors {
    private Monitors() {}

    /** Call before entering a monitor. It waits while another application thread holds it. */
    public static void enter(AppThread me, Object monitor) {
        if (me.turns().isScheduling() || Thread.holdsLock(monitor)) {
            return;
        }
        if (isHeldByOther(me, monitor)) {
            Waits.uninterruptibly(
                    "the monitor of a " + monitor.getClass().getName(),
                    () -> !isHeldByOther(me, monitor),
                    Waits.FOREVER);
        }
        List<Object> entered = me.monitors;
        while (!entered.isEmpty() && !Thread.holdsLock(entered.get(entered.size() - 1))) {
            entered.remove(entered.size() - 1);
        }
        entered.add(monitor);
    }

    /** As {@link Object#wait}, on a monitor that the thread holds. */
    public static void await(AppThread me, Object monitor, long timeoutNanos)
            throws InterruptedException {
        me.isNotified = false;
        me.awaitedMonitor = monitor;
        try {
            Waits.until(
                    "a notify on a " + monitor.getClass().getName(),
                    () -> me.isNotified,
                    timeoutNanos);
        } finally {
            me.awaitedMonitor = null;
        }
    }

    /** Notifies all application threads that wait on a monitor, or a random one. */
    public static void signal(AppThread me, Object monitor, boolean isForAll) {
        List<AppThread> waiters = me.turns().threads().stream()
                .filter(other -> other.awaitedMonitor == monitor && !other.isNotified)
                .filter(other -> isForAll || !other.isDead())
                .toList();
        if (isForAll) {
            waiters.forEach(waiter -> waiter.isNotified = true);
        } else if (!waiters.isEmpty()) {
            me.turns().anyOf(waiters).isNotified = true;
        }
    }

    static boolean isHeldByOther(AppThread me, Object monitor) {
        for (AppThread other : me.turns().threads()) {
            if (other != me && other.awaitedMonitor != monitor) {
                for (Object held : other.monitors) {
                    if (held == monitor) {
                        return true;
                    }
                }
            }
        }
        return false;
    }
}
