package io.biplane.bench.mutants;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.invariant.Invariant;
import io.biplane.base.random.Latency;
import io.biplane.base.random.SimRandom;
import io.biplane.kernel.network.LinkSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.settings.kv.Nanos;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.pgwire.message.ClientStream;
import io.biplane.sqlserver.pgwire.message.MessageBody;
import io.biplane.sqlserver.pgwire.message.ServerStream;
import io.biplane.sqlserver.port.ConnectionSecrets;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.border.BorderInput;
import io.biplane.testbed.border.BorderOutput;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.jspecify.annotations.NullMarked;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Clients that send conflicting transactions in batches of the PostgreSQL protocol, so that the
 * server has to retry them. A scenario file cannot, because its clients send one statement at a
 * time.
 */
@NullMarked
public final class Batches {
    private static final int CLIENTS = 3;
    private static final int ROUNDS = 4;
    private static final long PATIENCE_NANOS = 60 * Nanos.SECONDS;
    private static final int PROTOCOL_VERSION = 3 << 16;

    private static final String SCHEMA = """
            CREATE TABLE log (n INT8);
            CREATE TABLE counter (k INT8 PRIMARY KEY, v INT8);
            INSERT INTO counter VALUES (1, 0)
            """;

    /** Returns the value that it increments. Takes the milliseconds between read and write. */
    private static final String BATCH = """
            BEGIN; INSERT INTO log VALUES (1); COMMIT;
            SELECT v, pg_sleep(%d / 1000.0) FROM counter WHERE k = 1;
            UPDATE counter SET v = v + 1 WHERE k = 1
            """;

    private final Simulation simulation;
    private final List<ClientStream> answers =
            Stream.generate(ClientStream::new).limit(CLIENTS).toList();

    private Batches(Simulation simulation) {
        this.simulation = simulation;
    }

    /** Throws an {@link io.biplane.base.invariant.InvariantViolation} if an answer is wrong. */
    public static void run(long seed) {
        try (Simulation simulation = Simulation.builder().seed(seed).build()) {
            Batches batches = new Batches(simulation);
            batches.connect();
            batches.increment();
        }
    }

    private void connect() {
        SimCluster cluster = SimCluster.create(
                simulation,
                ClusterConfig.of(CLIENTS, new ClusterVersion(25, 2))
                        .with(VirtualClusterConfig.of("main", 1)));
        cluster.boot();
        Invariant.check(cluster.runUntilReady(PATIENCE_NANOS), "the cluster did not start");
        LinkSpec link = LinkSpec.of(Latency.fixed(Nanos.MILLIS));
        new Border(SimClusters.of(cluster), link, _ -> "main", Optional.empty())
                .onOutput(output -> {
                    if (output instanceof BorderOutput.Sent(long client, Bytes bytes)) {
                        answers.get((int) client).add(bytes.array());
                    }
                });
        byte[] login =
                "user\0root\0options\0-ccluster=main\0\0".getBytes(StandardCharsets.US_ASCII);
        int length = 2 * Integer.BYTES + login.length;
        for (int client = 0; client < CLIENTS; client++) {
            submit(new BorderInput.Connected(
                    client, "n" + (client + 1), false, ConnectionSecrets.NONE));
            send(
                    client,
                    ByteBuffer.allocate(length)
                            .putInt(length)
                            .putInt(PROTOCOL_VERSION)
                            .put(login)
                            .array());
            values(client);
        }
    }

    private void increment() {
        query(0, SCHEMA);
        values(0);
        SimRandom random = simulation.random("batches");
        List<Integer> read = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            for (int client = 0; client < CLIENTS; client++) {
                query(client, BATCH.formatted(random.between(50, 200)));
            }
            for (int client = 0; client < CLIENTS; client++) {
                read.addAll(values(client));
            }
        }
        int count = ROUNDS * CLIENTS;
        read.sort(null);
        Invariant.check(
                read.equals(IntStream.range(0, count).boxed().toList()),
                "increments in batches have read " + read);
        query(0, "SELECT count(*) FROM log");
        List<Integer> logged = values(0);
        Invariant.check(
                logged.equals(List.of(count)),
                count + " batches have inserted " + logged + " rows");
    }

    private void query(int client, String sql) {
        ServerStream message = new ServerStream();
        message.begin('Q').text(sql).end();
        send(client, message.take(Integer.MAX_VALUE));
    }

    private void send(int client, byte[] bytes) {
        submit(new BorderInput.Received(client, Bytes.wrap(bytes)));
    }

    private void submit(BorderInput input) {
        simulation.inbox().submit(Border.CHANNEL, input);
        simulation.inbox().drain();
    }

    /** Runs until the client may send again, and returns the first column of its rows. */
    private List<Integer> values(int client) {
        List<Integer> values = new ArrayList<>();
        long untilNanos = simulation.nowNanos() + PATIENCE_NANOS;
        while (true) {
            Optional<ClientStream.Frame> frame = answers.get(client).nextOfAnyType();
            if (frame.isEmpty()) {
                Invariant.check(simulation.stepWithin(untilNanos), "a batch got no answer");
                continue;
            }
            int type = frame.get().type();
            byte[] content = frame.get().content();
            Invariant.check(
                    type != 'E',
                    () -> "a batch has failed: " + new String(content, StandardCharsets.UTF_8));
            if (type == 'Z') {
                return values;
            } else if (type == 'D') {
                MessageBody row = new MessageBody(content);
                row.u16();
                values.add(Integer.valueOf(new String(row.raw(row.i32()), StandardCharsets.UTF_8)));
            }
        }
    }
}
