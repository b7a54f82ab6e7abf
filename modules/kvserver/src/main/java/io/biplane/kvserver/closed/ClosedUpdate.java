package io.biplane.kvserver.closed;

import io.biplane.base.id.RangeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kernel.wire.WireCodec;
import io.biplane.kernel.wire.WireReader;
import io.biplane.kernel.wire.WireWriter;

import java.util.List;

/**
 * The side transport's message: a node has closed a timestamp on these ranges.
 *
 * @param ranges those of which the receiver has a replica
 */
@TraceName("closed-timestamp.update")
public record ClosedUpdate(Timestamp closed, List<Position> ranges) implements WireMessage {
    /** All codecs of this package. */
    public static final List<WireCodec<?>> CODECS =
            List.of(WireCodec.of(130, ClosedUpdate.class, ClosedUpdate::write, ClosedUpdate::read));

    private static final int POSITION_BYTES_MIN = 2;

    /** The timestamp holds for a replica that has applied this lease index. */
    public record Position(RangeId range, long leaseIndex) {}

    public ClosedUpdate {
        ranges = List.copyOf(ranges);
    }

    private void write(WireWriter out) {
        out.timestamp(closed)
                .list(ranges, each -> out.varint(each.range().value()).varint(each.leaseIndex()));
    }

    private static ClosedUpdate read(WireReader in) {
        return new ClosedUpdate(
                in.timestamp(),
                in.list(
                        POSITION_BYTES_MIN,
                        () -> new Position(new RangeId(in.varint()), in.varint())));
    }
}
