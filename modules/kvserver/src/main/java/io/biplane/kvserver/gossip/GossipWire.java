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

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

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
        out.varint(exchange.descriptors().size());
        exchange.descriptors()
                .forEach(seen -> out.varint(seen.node().value()).i64(seen.startedAtNanos()));
        out.varint(exchange.stores().size());
        exchange.stores()
                .forEach(store -> out.varint(store.node().value())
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
                readAll(in, 9, each -> new Seen(new NodeId(each.varint32()), each.i64())),
                in.atEnd() ? List.of() : readStores(in));
    }

    private static List<StoreCapacity> readStores(WireReader in) {
        List<StoreCapacity> stores = readAll(in, 3, GossipWire::readStore);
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
        out.varint(news.descriptors().size());
        news.descriptors().forEach(each -> each.write(out));
        out.varint(news.wanted().size());
        news.wanted().forEach(node -> out.varint(node.value()));
    }

    private static News readNews(WireReader in) {
        return new News(
                readSender(in),
                readRecords(in),
                readAll(in, 2, NodeDescriptor::read),
                readAll(in, 1, each -> new NodeId(each.varint32())));
    }

    private static void writeRecords(List<LivenessRecord> records, WireWriter out) {
        out.varint(records.size());
        records.forEach(record -> out.varBytes(record.bytes()));
    }

    private static List<LivenessRecord> readRecords(WireReader in) {
        return readAll(in, 1, each -> LivenessRecord.read(each.varBytes(), RecordFormat.NEWEST));
    }

    private static <T> List<T> readAll(
            WireReader in, int elementBytesMin, Function<WireReader, T> element) {
        int count = in.count(elementBytesMin);
        List<T> all = new ArrayList<>(in.room(count));
        for (int i = 0; i < count; i++) {
            all.add(element.apply(in));
        }
        return all;
    }
}
