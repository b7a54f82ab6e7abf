package io.biplane.kvserver.feed;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;
import io.biplane.storage.engine.Changes;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.ScanLimits;
import io.biplane.storage.engine.Version;
import io.biplane.storage.engine.WriteBatch;
import io.biplane.storage.engine.WriteOperation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** One consumer's position in the changes of a span that lies within one range. */
public final class Registration {
    /** Our choice. CockroachDB buffers 4,096 events per registration. */
    private static final int BUFFER_BYTES_MAX = 1 << 20;

    /** One page of a catch-up scan. Our choice: 2 ms of the replica's time, like an export. */
    private static final ScanLimits SCAN_PAGE = new ScanLimits(2_000, 128 * 1024);

    /**
     * What a consumer receives at a time.
     *
     * @param keysRead how many keys a catch-up scan examined
     */
    public record Page(List<KeyVersion> versions, Timestamp resolved, int keysRead) {}

    /**
     * A catch-up scan.
     *
     * @param closed the closed timestamp at its start, which is resolved at its end
     */
    private record Scan(Key from, Timestamp closed) {}

    private final Span span;

    /** All versions up to this time are in earlier pages, or are not wanted. */
    private Timestamp resolved;

    /** The highest closed timestamp that a page or scan relies on. */
    private Timestamp closed = Timestamp.ZERO;

    private Optional<Scan> scan = Optional.empty();

    /** The versions applied since the last scan began that are in no page yet. */
    private final List<KeyVersion> buffer = new ArrayList<>();

    private long bufferedBytes;

    /** Whether versions are missing from the buffer, so that another scan must follow. */
    private boolean hasGap = true;

    private boolean isHistoryChanged;

    /** @param after the versions above this time are wanted */
    public Registration(Span span, Timestamp after) {
        this.span = span;
        this.resolved = after;
    }

    public Span span() {
        return span;
    }

    /** Whether the next page comes from a scan, which needs all history above the resolved time. */
    public boolean isCatchingUp() {
        return hasGap || scan.isPresent();
    }

    /** Whether a catch-up scan has sent a page, and has more. */
    public boolean isScanning() {
        return scan.isPresent();
    }

    /** Whether versions were removed, or added below a closed timestamp. The feed cannot go on. */
    public boolean isHistoryChanged() {
        return isHistoryChanged;
    }

    /** Whether a request should be answered without waiting for the closed timestamp to move. */
    public boolean hasNews() {
        return isCatchingUp() || isHistoryChanged || !buffer.isEmpty();
    }

    /** Takes the effect of a command that was applied. */
    public void onApplied(WriteBatch effect) {
        for (WriteOperation operation : effect.operations()) {
            if (operation instanceof WriteOperation.Put put
                    && span.contains(put.version().key())) {
                add(put.version());
            } else if (operation instanceof WriteOperation.Remove remove
                            && span.contains(remove.key())
                    || operation instanceof WriteOperation.Clear clear
                            && span.overlaps(clear.span())) {
                isHistoryChanged = true;
            }
        }
    }

    private void add(Version version) {
        isHistoryChanged |= !version.at().isAfter(closed);
        if (hasGap || !version.at().isAfter(resolved)) {
            return;
        }
        KeyVersion change = keyVersion(version);
        buffer.add(change);
        bufferedBytes += change.bytes();
        if (bufferedBytes > BUFFER_BYTES_MAX) {
            onGap();
        }
    }

    /** Versions have been lost, or a snapshot has skipped commands. */
    public void onGap() {
        hasGap = true;
        buffer.clear();
        bufferedBytes = 0;
    }

    /** @param closedNow the replica's closed timestamp, held below the oldest intent in the span */
    public Page next(Engine engine, Timestamp closedNow) {
        if (hasGap && scan.isEmpty()) {
            hasGap = false;
            closed = closedNow;
            scan = Optional.of(new Scan(span.start(), closedNow));
        }
        if (scan.isPresent()) {
            return scanPage(engine, scan.get());
        }
        closed = closedNow;
        resolved = resolved.max(closedNow);
        Page page = new Page(List.copyOf(buffer), resolved, 0);
        buffer.clear();
        bufferedBytes = 0;
        return page;
    }

    /** A scan is finished even after a gap, so that the slowest consumer still makes progress. */
    private Page scanPage(Engine engine, Scan running) {
        // Later versions come from the buffer, or after a gap from the next scan. Sending them here
        // too would make the scan chase the writers.
        Timestamp upTo = hasGap ? running.closed() : Timestamp.MAX;
        Changes changes = engine.changes(
                new Span(running.from(), span.end()), resolved, upTo, true, SCAN_PAGE);
        TreeSet<KeyVersion> buffered =
                new TreeSet<>(Comparator.comparing(KeyVersion::key).thenComparing(KeyVersion::at));
        buffered.addAll(buffer);
        scan = changes.resume().map(key -> new Scan(key, running.closed()));
        if (scan.isEmpty()) {
            resolved = resolved.max(running.closed());
        }
        return new Page(
                changes.versions().stream()
                        .map(Registration::keyVersion)
                        .filter(version -> !buffered.contains(version))
                        .toList(),
                resolved,
                changes.keysRead());
    }

    private static KeyVersion keyVersion(Version version) {
        return new KeyVersion(
                version.key(),
                version.at(),
                version.tombstone() ? Optional.empty() : Optional.of(version.value()));
    }
}
