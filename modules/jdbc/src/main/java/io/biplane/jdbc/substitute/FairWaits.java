package io.biplane.jdbc.substitute;

import io.biplane.jdbc.thread.AppProcess;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Serves the threads that wait for a fair lock or semaphore in the order in which they came. A
 * thread keeps its turn when it releases one, so it could otherwise take it back for ever.
 */
public final class FairWaits {
    /** Of one run, the oldest first. */
    private final List<Request> requests = new ArrayList<>();

    /** One of the methods of {@link Waits}, with all arguments but the condition. */
    public interface Waiting<E extends Exception> {
        boolean until(BooleanSupplier condition) throws E;
    }

    private record Request(Thread thread, Object resource, boolean isShared) {}

    private FairWaits() {}

    /**
     * Waits until a resource is free and no earlier request for it is left.
     *
     * @param isShared whether this request may pass earlier shared ones
     * @return false if the timeout expires first
     */
    public static <E extends Exception> boolean await(
            Object resource, boolean isShared, BooleanSupplier isFree, Waiting<E> waiting)
            throws E {
        return await(resource, true, isShared, isFree, waiting);
    }

    /** Like {@link #await}, but unless the resource is fair, the request only joins the queue. */
    public static <E extends Exception> boolean awaitExclusive(
            Object resource, boolean isFair, BooleanSupplier isFree, Waiting<E> waiting) throws E {
        return await(resource, isFair, false, isFree, waiting);
    }

    /** The threads of the caller's run that wait for a lock or semaphore. */
    public static List<Thread> waitersOf(Object resource) {
        Turns turns = Turns.current();
        return turns == null
                ? List.of()
                : requestsOf(turns).stream()
                        .filter(request -> request.resource() == resource)
                        .map(Request::thread)
                        .filter(thread -> !AppProcess.isDead(thread))
                        .toList();
    }

    private static <E extends Exception> boolean await(
            Object resource,
            boolean isFair,
            boolean isShared,
            BooleanSupplier isFree,
            Waiting<E> waiting)
            throws E {
        Turns turns = Turns.current();
        if (turns == null || !isFair && isFree.getAsBoolean()) {
            return true;
        }
        List<Request> requests = requestsOf(turns);
        Request own = new Request(Thread.currentThread(), resource, isShared);
        requests.add(own);
        try {
            return waiting.until(() -> isFree.getAsBoolean() && (!isFair || isNext(own, requests)));
        } finally {
            requests.removeIf(request -> request.thread() == own.thread());
        }
    }

    private static List<Request> requestsOf(Turns turns) {
        return turns.local(FairWaits.class, FairWaits.class, FairWaits::new).requests;
    }

    private static boolean isNext(Request own, List<Request> requests) {
        return requests.stream()
                .takeWhile(earlier -> earlier.thread() != own.thread())
                .noneMatch(earlier -> earlier.resource() == own.resource()
                        && !(earlier.isShared() && own.isShared())
                        && !AppProcess.isDead(earlier.thread()));
    }
}
