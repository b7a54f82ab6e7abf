package io.biplane.node.supervisor;

import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.config.NodeView;
import io.biplane.kv.keys.SpanConfigKeys;
import io.biplane.kvserver.spanconfig.SpanConfigs;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.settings.zone.SpanConfig;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * The span configs' part of a node's poll. It rides in the batch of {@link ControlWatch}, and after
 * the first read only checks that no record has changed.
 */
@NullMarked
final class SpanConfigPoll {
    private final SpanConfig defaults;
    private final NodeView<Optional<SpanConfigs>> view;

    /** The view had all records at this time; empty if they have to be read. */
    private Optional<Timestamp> validAt = Optional.empty();

    SpanConfigPoll(SpanConfig defaults, NodeView<Optional<SpanConfigs>> view) {
        this.defaults = defaults;
        this.view = view;
    }

    /** If a record has changed, this request fails its batch: then {@link #invalidate}. */
    KvRequest request() {
        return validAt.<KvRequest>map(since -> new KvRequest.Refresh(SpanConfigKeys.ALL, since))
                .orElseGet(() -> new KvRequest.Scan(SpanConfigKeys.ALL, Integer.MAX_VALUE, false));
    }

    void onRead(KvResponse response, Timestamp at, SettingsSnapshot settings) {
        validAt = Optional.of(at);
        if (response instanceof KvResponse.Rows records) {
            view.set(Optional.of(SpanConfigs.of(defaults, records.rows()).under(settings)));
        } else {
            view.current()
                    .filter(known -> known.under(settings).isCoalesced() != known.isCoalesced())
                    .ifPresent(known -> view.set(Optional.of(known.under(settings))));
        }
    }

    void invalidate() {
        validAt = Optional.empty();
    }
}
