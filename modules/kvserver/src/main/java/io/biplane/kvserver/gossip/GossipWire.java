package io.biplane.kvserver.gossip;

import io.biplane.base.codec.RecordFormat;
import io.biplane.base.id.NodeId;
import io.biplane.kernel.wire.WireCodec;
import io.biplane.kernel.wire.WireReader;
import io.biplane.kernel.wire.WireWriter;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.kvserver.gossip.GossipProtocol.Exchange;
import io.biplane.kvserver.gossip.GossipProtocol.News;
import io.biplane.kvserver.gossip.GossipProtocol.Seen;
import io.biplane.kvserver.gossip.GossipProtocol.Sender;
import io.biplane.kvserver.liveness.LivenessRecord;

import java.util.List;

/** Bytes of what nodes gossip. */
public final class GossipWire {
    /** All of this package. */
    public static final List<WireCodec<?>> CODECS = List.of(
            WireCodec.of(33, Exchange.class, GossipWire::write, GossipWire::readExchange),
            WireCodec.of(34, News.class, GossipWire::write, GossipWire::readNews));

    private GossipWire() {}

    private static void write(Sender sender, WireWriter out) {
        out.varint(sender.node().value()).text(sender.address()).timestamp(sender.sentAt());
    }

    private static Sender readSender(WireReader in) {
        return new Sender(new NodeId(in.varint32()), in.text(), in.timestamp());
    }

    private static void write(Exchange exchange, WireWriter out) {
        write(exchange.from(), out);
        writeRecords(exchange.liveness(), out);
        out.list(
                exchange.descriptors(),
                seen -> out.varint(seen.node().value()).i64(seen.startedAtNanos()));
        out.list(
                exchange.stores(),
                store -> out.varint(store.node().value())
                        .timestamp(store.at())
                        .varint(store.leases())
                        .varint(store.replicas()));
        // The loads are left out while all stores are quiet.
        if (exchange.stores().stream().anyMatch(store -> store.load() != 0)) {
            exchange.stores().forEach(store -> out.varint(store.load()));
        }
    }

    private static Exchange readExchange(WireReader in) {
        return new Exchange(
                readSender(in),
                readRecords(in),
                in.list(9, () -> new Seen(new NodeId(in.varint32()), in.i64())),
                readStores(in));
    }

    private static List<StoreCapacity> readStores(WireReader in) {
        List<StoreCapacity> stores = in.list(3, () -> readStore(in));
        if (!in.atEnd()) {
            stores.replaceAll(store -> new StoreCapacity(
                    store.node(), store.at(), store.leases(), store.replicas(), in.varint32()));
        }
        return stores;
    }

    private static StoreCapacity readStore(WireReader in) {
        return new StoreCapacity(
                new NodeId(in.varint32()), in.timestamp(), in.varint32(), in.varint32(), 0);
    }

    private static void write(News news, WireWriter out) {
        write(news.from(), out);
        writeRecords(news.liveness(), out);
        out.list(news.descriptors(), each -> each.write(out));
        out.list(news.wanted(), node -> out.varint(node.value()));
    }

    private static News readNews(WireReader in) {
        return new News(
                readSender(in),
                readRecords(in),
                in.list(2, () -> NodeDescriptor.read(in)),
                in.list(() -> new NodeId(in.varint32())));
    }

    private static void writeRecords(List<LivenessRecord> records, WireWriter out) {
        out.list(records, record -> out.varBytes(record.bytes()));
    }

    private static List<LivenessRecord> readRecords(WireReader in) {
        return in.list(() -> LivenessRecord.read(in.varBytes(), RecordFormat.NEWEST));
    }
}
