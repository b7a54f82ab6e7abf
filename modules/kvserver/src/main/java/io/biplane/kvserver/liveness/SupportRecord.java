package io.biplane.kvserver.liveness;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.host.Records;
import io.biplane.kvserver.liveness.SupportView.Support;

/**
 * What of store liveness lies on the disk: the highest epoch of this store, until when it has asked
 * for support, and the promises it gave.
 */
final class SupportRecord {
    private static final String NAME = "store-liveness";
    private static final int FORMAT = 2;

    /** Node, epoch, expiration. */
    private static final int SUPPORT_BYTES = 24;

    private SupportRecord() {}

    /** This store as the process before left it. */
    static SupportCore read(Records records) {
        return records.read(NAME).map(SupportRecord::decode).orElse(SupportCore.INITIAL);
    }

    static void write(SupportCore core, Records records) {
        records.write(NAME, encode(core));
    }

    static byte[] encode(SupportCore core) {
        Promises given = core.view().given();
        ByteWriter out = new ByteWriter(28 + SUPPORT_BYTES * given.size())
                .varint(FORMAT)
                .i64(core.epoch())
                .timestamp(core.askedUntil())
                .i32(given.size());
        given.forEach((node, support) ->
                out.i32(node.value()).i64(support.epoch()).timestamp(support.expiration()));
        return out.toBytes();
    }

    /** What was received is not kept, and which epoch the process began with is over. */
    static SupportCore decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        in.version(FORMAT);
        long epoch = in.i64();
        Timestamp askedUntil = in.timestamp();
        Promises given = Promises.NONE;
        for (int left = in.count32(SUPPORT_BYTES); left > 0; left--) {
            given = given.with(new NodeId(in.i32()), new Support(in.i64(), in.timestamp()));
        }
        return new SupportCore(epoch, epoch, askedUntil, new SupportView(given, Promises.NONE));
    }
}
