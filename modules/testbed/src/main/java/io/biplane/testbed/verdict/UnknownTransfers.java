package io.biplane.testbed.verdict;

import io.biplane.testbed.result.Outcome;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Looks for transfers of unknown outcome that, had they happened, give the balances that were read.
 * That is a subset sum; a choice is given up as soon as what is left cannot bring an account there.
 */
final class UnknownTransfers {
    /** Choices that are tried. Our choice: enough for all of 20 transfers. */
    private static final int STEPS_MAX = 1 << 22;

    /** Choices that are tried for all possible losses together. Our choice: about a second. */
    private static final int LOSS_STEPS_MAX = 1 << 27;

    /** The search is recursive. Our choice: what a small stack holds. */
    private static final int TRANSFERS_MAX = 1000;

    private final List<Transfer> transfers;

    /**
     * By account: the least and the most by which it can be off after the transfers that are open.
     */
    private final long[] least;

    private final long[] most;
    private int stepsLeft = STEPS_MAX;

    /** An amount that goes from one account to another. */
    record Transfer(int from, int to, long amount) {
        /** As a history has it. */
        static Transfer of(Object value) {
            Map<?, ?> parts = (Map<?, ?>) value;
            return new Transfer(
                    Math.toIntExact((Long) parts.get("from")),
                    Math.toIntExact((Long) parts.get("to")),
                    (Long) parts.get("amount"));
        }
    }

    /** @param off by account, what it has without any of the transfers, less what was read */
    UnknownTransfers(long[] off, List<Transfer> transfers) {
        // Account by account, so that each is settled early.
        this.transfers = transfers.stream()
                .sorted(Comparator.comparingInt((Transfer one) -> Math.min(one.from, one.to))
                        .thenComparingLong(one -> -one.amount))
                .toList();
        this.least = off.clone();
        this.most = off.clone();
        for (Transfer transfer : transfers) {
            least[transfer.from] -= transfer.amount;
            most[transfer.to] += transfer.amount;
        }
    }

    /** Held if some of them do, broken if none do, unknown if there was too much to try. */
    Outcome search() {
        if (!IntStream.range(0, least.length).allMatch(this::canFit)) {
            return Outcome.BROKEN;
        }
        if (transfers.size() > TRANSFERS_MAX) {
            return Outcome.UNKNOWN;
        }
        return fitsFrom(0) ? Outcome.HELD : isExhausted() ? Outcome.UNKNOWN : Outcome.BROKEN;
    }

    /**
     * Finds an acknowledged transfer without which the balances fit too. Call it after
     * {@link #search} has found a fit. An empty result is a proof only if not {@link #isExhausted}.
     */
    Optional<Transfer> hiddenLoss(List<Transfer> acknowledged) {
        stepsLeft = LOSS_STEPS_MAX;
        return acknowledged.stream().distinct().filter(this::fitsWithout).findFirst();
    }

    /** Whether the last search ran out of steps. */
    boolean isExhausted() {
        return stepsLeft < 0;
    }

    private boolean fitsWithout(Transfer lost) {
        undo(lost, 1);
        boolean fits = canFit(lost.from) && canFit(lost.to) && fitsFrom(0);
        undo(lost, -1);
        return fits;
    }

    private void undo(Transfer transfer, int sign) {
        for (long[] bound : List.of(least, most)) {
            bound[transfer.from] += sign * transfer.amount;
            bound[transfer.to] -= sign * transfer.amount;
        }
    }

    private boolean canFit(int account) {
        return least[account] <= 0 && 0 <= most[account];
    }

    private boolean fitsFrom(int next) {
        // Without it its sender has more at least, and its receiver less at most; with it the other
        // way round.
        return next == transfers.size()
                || fitsWith(next, least, most, 1)
                || fitsWith(next, most, least, -1);
    }

    private boolean fitsWith(int next, long[] ofSender, long[] ofReceiver, int sign) {
        Transfer transfer = transfers.get(next);
        long amount = sign * transfer.amount;
        ofSender[transfer.from] += amount;
        ofReceiver[transfer.to] -= amount;
        boolean fits = --stepsLeft >= 0
                && canFit(transfer.from)
                && canFit(transfer.to)
                && fitsFrom(next + 1);
        ofSender[transfer.from] -= amount;
        ofReceiver[transfer.to] += amount;
        return fits;
    }
}
