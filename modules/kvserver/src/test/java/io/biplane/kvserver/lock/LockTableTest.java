package io.biplane.kvserver.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnMeta;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

class LockTableTest {
    private static final Key KEY = Key.wrap(new byte[] {1});

    private final LockTable table = new LockTable();

    private static LockTable.Claim claim(int number, boolean isExclusive) {
        TxnMeta txn = new TxnMeta(new TxnId(1, 1, number), KEY, TxnMeta.NORMAL, Timestamp.of(1));
        return new LockTable.Claim(new TxnId(2, 1, number), Optional.of(txn), isExclusive);
    }

    private void take(LockTable.Claim claim) {
        table.acquire(claim, KEY, 0);
        table.leave(claim.batch());
    }

    private void release(LockTable.Claim claim) {
        table.release(claim.txn().orElseThrow().id(), Span.of(KEY));
    }

    @Test
    void when_aWriterWaitsForASharer_then_laterSharersWaitBehindItAndPassTogether() {
        take(claim(1, false));
        assertThat(table.admits(claim(3, false), KEY)).isTrue();
        table.enqueue(claim(2, true), KEY, 0);
        assertThat(table.admits(claim(3, false), KEY)).isFalse();
        table.enqueue(claim(3, false), KEY, 0);
        table.enqueue(claim(4, false), KEY, 0);
        assertThat(table.takeWoken()).isEmpty();

        release(claim(1, false));
        assertThat(table.takeWoken()).containsExactly(claim(2, true).batch());
        assertThat(table.admits(claim(5, true), KEY)).as("a newcomer").isFalse();
        take(claim(2, true));
        assertThat(table.takeWoken()).isEmpty();
        release(claim(2, true));
        take(claim(3, false));

        assertThat(table.takeWoken()).containsExactly(claim(4, false).batch());
    }

    @Test
    void when_aSharerUpgrades_then_itGoesBeforeThoseWhoWaitForIt() {
        take(claim(1, false));
        take(claim(2, false));
        table.enqueue(claim(3, true), KEY, 0);
        table.enqueue(claim(1, true), KEY, 0);
        assertThat(table.blockers(claim(1, true), KEY, 0))
                .containsExactly(claim(2, false).txn().orElseThrow());

        release(claim(2, false));

        assertThat(table.takeWoken()).containsExactly(claim(1, true).batch());
        take(claim(1, true));
        take(claim(1, false));
        table.leave(claim(3, true).batch());
        assertThat(table.admits(claim(4, false), KEY))
                .as("the lock stays exclusive")
                .isFalse();
    }

    /** With operations that are linear in the queue this would take minutes. */
    @Test
    void when_theQueueIsLong_then_itIsServedInOrder() {
        int length = 100_000;
        for (int i = 0; i < length; i++) {
            table.enqueue(claim(i, true), KEY, 0);
        }
        List<Long> served = new ArrayList<>();
        for (int i = 0; i < length; i++) {
            table.takeWoken().forEach(batch -> served.add(batch.sequence()));
            take(claim(i, true));
            release(claim(i, true));
        }
        assertThat(served).hasSize(length).isSorted();
        assertThat(table.size()).isZero();
    }
}
