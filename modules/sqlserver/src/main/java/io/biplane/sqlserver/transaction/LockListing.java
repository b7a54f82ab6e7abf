package io.biplane.sqlserver.transaction;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.LockState;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.exec.LockInfo;
import io.biplane.sql.exec.RowLock;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Asks the leaseholders of a virtual cluster's ranges for their locks, one after another. */
@NullMarked
final class LockListing {
    private LockListing() {}

    static Promise<List<LockInfo>> of(KvPort port) {
        List<LockInfo> found = new ArrayList<>();
        return Async.pages(
                        TenantKeys.span(port.tenant()),
                        span -> port.send(List.of(new KvRequest.QueryLocks(span)))
                                .map(reply -> {
                                    KvResponse.Locks page = (KvResponse.Locks)
                                            KvPort.responses(reply).get(0);
                                    add(page, found);
                                    return page.resume().map(key -> new Span(key, span.end()));
                                }))
                .map(_ -> found);
    }

    private static void add(KvResponse.Locks page, List<LockInfo> found) {
        Set<Key> contended = new TreeSet<>();
        page.locks().stream()
                .filter(lock -> !lock.isGranted())
                .forEach(lock -> contended.add(lock.key()));
        for (LockState lock : page.locks()) {
            found.add(new LockInfo(
                    page.range().value(),
                    lock.key(),
                    lock.txn().map(TxnId::toString).orElse(""),
                    lock.isExclusive() ? RowLock.Strength.EXCLUSIVE : RowLock.Strength.SHARED,
                    lock.isGranted(),
                    contended.contains(lock.key()),
                    lock.durationNanos()));
        }
    }
}
