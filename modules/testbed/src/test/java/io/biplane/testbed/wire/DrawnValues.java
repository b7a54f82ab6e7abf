package io.biplane.testbed.wire;

import akka.actor.typed.ActorRef;

import io.biplane.base.async.Promise;
import io.biplane.base.codec.RecordFormat;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.base.random.SimRandom;
import io.biplane.kvserver.apply.SnapshotData;
import io.biplane.kvserver.command.Outgoing;
import io.biplane.kvserver.command.ReplicatedCommand;
import io.biplane.kvserver.liveness.LivenessRecord;
import io.biplane.kvserver.liveness.Membership;
import io.biplane.raft.Payload;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.log.Entry;
import io.biplane.raft.log.EntrySlice;
import io.biplane.raft.log.Snapshot;
import io.biplane.raft.membership.Configuration;
import io.biplane.raft.message.RaftMessage;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.relation.ColumnOrigin;
import io.biplane.sql.session.Row;
import io.biplane.sql.types.Bytes;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.registry.Types;
import io.biplane.sqlserver.status.StatusReply;
import io.biplane.storage.engine.WriteBatch;
import io.biplane.storage.engine.WriteOperation;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Draws a value of any class that a message is made of: a record from drawn components, a sealed
 * type from one of its kinds. So a new message, and a new field of an old one, is drawn from the
 * day it is there.
 */
final class DrawnValues {
    private static final int TRIES = 1_000;

    private final SimRandom random;
    private final List<ActorRef<?>> refs;

    DrawnValues(SimRandom random, List<ActorRef<?>> refs) {
        this.random = random;
        this.refs = refs;
    }

    /** A value of {@code type}; a constructor that refuses what was drawn gets something else. */
    <T> T draw(Class<T> type) {
        int refused = 0;
        while (refused < TRIES) {
            try {
                return type.cast(value(type));
            } catch (Refused drawAgain) {
                refused++;
            }
        }
        throw new AssertionError("no " + type + " in " + TRIES + " draws");
    }

    /** A constructor did not take what was drawn. */
    private static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Refused(Throwable cause) {
            super(cause);
        }
    }

    private Object value(Type type) {
        if (type instanceof ParameterizedType generic) {
            return ofGeneric((Class<?>) generic.getRawType(), generic.getActualTypeArguments()[0]);
        }
        Class<?> plain = (Class<?>) type;
        Optional<Object> basic = basic(plain);
        if (basic.isPresent()) {
            return basic.get();
        }
        Optional<Object> special = special(plain);
        if (special.isPresent()) {
            return special.get();
        }
        if (plain.isEnum()) {
            return pick(List.of(plain.getEnumConstants()));
        }
        if (plain.isSealed()) {
            List<Class<?>> kinds = new ArrayList<>(List.of(plain.getPermittedSubclasses()));
            // Snapshots travel in parts.
            kinds.remove(RaftMessage.InstallSnapshot.class);
            // Every node lists the nodes itself.
            kinds.remove(StatusReply.Nodes.class);
            return value(pick(kinds));
        }
        if (plain.isRecord()) {
            return record(plain);
        }
        throw new AssertionError("cannot draw a " + plain);
    }

    private Object ofGeneric(Class<?> raw, Type element) {
        if (raw == ActorRef.class) {
            return pick(refs);
        }
        if (element == ColumnOrigin.class) {
            return Optional.empty(); // known on the gateway only, and not sent
        }
        if (raw == Optional.class) {
            return random.chance(0.5) ? Optional.of(value(element)) : Optional.empty();
        }
        if (raw == Promise.Outcome.class) {
            return random.chance(0.5)
                    ? new Promise.Success<>(value(element))
                    : new Promise.Failure<>((SqlError) value(SqlError.class));
        }
        if (raw == List.class) {
            return list(() -> value(element));
        }
        throw new AssertionError("cannot draw a " + raw);
    }

    private <T> List<T> list(Supplier<T> element) {
        List<T> drawn = new ArrayList<>();
        for (int left = random.nextInt(4); left > 0; left--) {
            drawn.add(element.get());
        }
        return drawn;
    }

    private Optional<Object> basic(Class<?> type) {
        if (type == int.class) {
            return Optional.of((int) number(31));
        } else if (type == long.class || type == Long.class) {
            return Optional.of(number(63));
        } else if (type == boolean.class) {
            return Optional.of(random.chance(0.5));
        } else if (type == String.class) {
            return Optional.of(text());
        } else if (type == byte[].class) {
            return Optional.of(bytes());
        } else if (type == Object[].class) {
            return Optional.of(row());
        } else if (type == Object.class) {
            return Optional.of(sqlValue());
        }
        return Optional.empty();
    }

    private Optional<Object> special(Class<?> type) {
        if (type == Key.class) {
            return Optional.of(Key.wrap(bytes()));
        } else if (type == Timestamp.class) {
            return Optional.of(new Timestamp(random.nextLong(), random.nextInt(5)));
        } else if (type == ClusterVersion.class) {
            return Optional.of(new ClusterVersion(24 + random.nextInt(3), 1 + random.nextInt(4)));
        } else if (type == LivenessRecord.class) {
            return Optional.of(new LivenessRecord(
                    new NodeId(1 + (int) number(20)),
                    1 + number(40),
                    (Timestamp) value(Timestamp.class),
                    random.chance(0.5),
                    pick(List.of(Membership.values())),
                    1 + random.nextInt(RecordFormat.NEWEST)));
        } else if (type == Configuration.class) {
            return Optional.of(Configuration.ofVoters(list(() -> ReplicaId.of(1 + number(20)))));
        } else if (type == Snapshot.class) {
            Configuration members = (Configuration) value(Configuration.class);
            return Optional.of(new Snapshot(
                    number(40), number(20), members, (Payload) value(SnapshotData.class)));
        } else if (type == Payload.class) {
            return Optional.of(value(ReplicatedCommand.class));
        } else if (type == EntrySlice.class) {
            return Optional.of(entries());
        } else if (type == WriteBatch.class) {
            WriteBatch.Builder batch = WriteBatch.builder();
            list(() -> (WriteOperation) value(WriteOperation.class)).forEach(batch::add);
            return Optional.of(batch.build());
        } else if (type == SqlError.Subject.class) {
            return Optional.of(SqlError.Subject.NONE); // known on the gateway only, and not sent
        } else if (type == Kind.class) {
            return Optional.of(pick(Types.all()));
        } else if (type == SqlType.class) {
            return Optional.of(SqlType.of(pick(Types.all())));
        } else if (type == Bytes.class) {
            return Optional.of(Bytes.wrap(bytes()));
        } else if (type == Row.class) {
            return Optional.of(Row.of(list(this::sqlValue).toArray()));
        } else if (type == WorkCounters.class) {
            long[] counts = new WorkCounters().counts();
            for (int i = 0; i < counts.length; i++) {
                counts[i] = number(40);
            }
            return Optional.of(WorkCounters.of(counts));
        }
        return Optional.empty();
    }

    private Object record(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        Object[] arguments = new Object[components.length];
        Class<?>[] classes = new Class<?>[components.length];
        for (int i = 0; i < components.length; i++) {
            classes[i] = components[i].getType();
            // All items of an envelope are for one node.
            boolean isReceiver = Outgoing.class.isAssignableFrom(type)
                    && components[i].getName().equals("to");
            arguments[i] = isReceiver ? new NodeId(2) : value(components[i].getGenericType());
        }
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(classes);
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (InvocationTargetException refused) {
            throw new Refused(refused.getCause());
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    private EntrySlice entries() {
        List<Entry> entries = new ArrayList<>();
        long first = 1 + number(40);
        for (int count = random.nextInt(4); count > 0; count--) {
            Payload payload = (Payload) value(Payload.class);
            entries.add(new Entry(1 + number(20), first + entries.size(), payload));
        }
        return EntrySlice.of(entries);
    }

    private Object[] row() {
        Object[] row = list(this::sqlValue).toArray();
        if (row.length > 0 && random.chance(0.3)) {
            row[0] = list(this::sqlValue).toArray();
        }
        return row;
    }

    private Object sqlValue() {
        return switch (random.nextInt(9)) {
            case 0 -> Null.NULL;
            case 1 -> random.chance(0.5);
            case 2 -> random.nextLong();
            case 3 -> (double) random.nextInt(1_000) / 7;
            case 4 -> BigDecimal.valueOf(random.nextInt(1_000_000), random.nextInt(5));
            case 5 -> Bytes.wrap(bytes());
            case 6 -> new UUID(random.nextLong(), random.nextLong());
            case 7 ->
                new SqlArray(list(this::text).stream().map(Object.class::cast).toList());
            default -> text();
        };
    }

    /** Of at most so many bits, small ones as often as large ones; not negative. */
    private long number(int bits) {
        return random.nextLong() >>> 64 - bits + random.nextInt(bits);
    }

    private String text() {
        return "Ωmega '%s' ".repeat(random.nextInt(3)) + random.nextInt(100);
    }

    private byte[] bytes() {
        byte[] drawn = new byte[random.nextInt(random.chance(0.1) ? 300 : 12)];
        for (int i = 0; i < drawn.length; i++) {
            drawn[i] = (byte) random.nextInt(256);
        }
        return drawn;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
