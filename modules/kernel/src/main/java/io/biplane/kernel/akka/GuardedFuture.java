package io.biplane.kernel.akka;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.kernel.context.SimulationContext;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A future that stops the run when an actor of a simulation waits for it, as do all that are made
 * of it. Public for {@link InlineStage}, which is given another package.
 */
public class GuardedFuture<T> extends CompletableFuture<T> {
    @Override
    public T join() {
        refuseWaitOfAnActor();
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        refuseWaitOfAnActor();
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        refuseWaitOfAnActor();
        return super.get(timeout, unit);
    }

    private void refuseWaitOfAnActor() {
        if (!isDone()
                && SimulationContext.isActive()
                && SimulationContext.current().runningProcess().isPresent()) {
            throw new InvariantViolation("an actor waits in join() or get(), and holds up the one"
                    + " thread on which the answer could come; use pipeToSelf");
        }
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new GuardedFuture<>();
    }
}
