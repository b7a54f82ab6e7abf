package io.biplane.recovery.source;

import io.biplane.base.async.Problem;
import io.biplane.base.async.Promise;
import io.biplane.base.codec.ByteReader;
import io.biplane.sql.error.SqlError;
import io.biplane.sqlserver.job.Jobs;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One request to whichever of several hosts answers. The next host is asked when the last one has
 * failed or is slow, so a silent node delays the call only a little.
 */
final class HedgedCall {
    record Reply(String host, ByteReader body) {}

    private final List<String> hosts;
    private final Function<String, Promise<ByteReader>> send;
    private final Supplier<Promise<?>> patience;
    private final Promise<Reply> result = Promise.pending();

    private int askedCount;
    private int failedCount;

    /**
     * @param hosts at least one
     * @param patience completes when a host has been slow
     */
    private HedgedCall(
            List<String> hosts,
            Function<String, Promise<ByteReader>> send,
            Supplier<Promise<?>> patience) {
        this.hosts = hosts;
        this.send = send;
        this.patience = patience;
    }

    /** Fails with the first error that another host would repeat, or else with the last one. */
    static Promise<Reply> run(
            List<String> hosts,
            Function<String, Promise<ByteReader>> send,
            Supplier<Promise<?>> patience) {
        HedgedCall call = new HedgedCall(hosts, send, patience);
        call.ask(0);
        return call.result;
    }

    private void ask(int index) {
        if (result.isComplete() || index != askedCount || index == hosts.size()) {
            return;
        }
        askedCount++;
        send.apply(hosts.get(index)).onComplete(outcome -> onOutcome(index, outcome));
        if (askedCount < hosts.size()) {
            patience.get().onComplete(end -> {
                switch (end) {
                    case Promise.Success<?> _ -> ask(index + 1);
                    case Promise.Failure<?>(Problem interrupted) ->
                        result.settleIfPending(new Promise.Failure<>(interrupted));
                }
            });
        }
    }

    private void onOutcome(int index, Promise.Outcome<ByteReader> outcome) {
        if (result.isComplete()) {
            return;
        }
        switch (outcome) {
            case Promise.Success(ByteReader body) ->
                result.complete(new Reply(hosts.get(index), body));
            case Promise.Failure(Problem error) -> onFailure(index, SqlError.from(error));
        }
    }

    private void onFailure(int index, SqlError error) {
        boolean isOfHost = SourceClient.isUnreachable(error) || Jobs.isTransient(error);
        if (isOfHost && ++failedCount < hosts.size()) {
            ask(index + 1);
        } else {
            result.fail(error);
        }
    }
}
