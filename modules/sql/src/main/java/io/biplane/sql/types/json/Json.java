package io.biplane.sql.types.json;

import io.biplane.sql.types.Datums;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A JSON value. Order: Null, String, Number, Boolean, Array, Object; of arrays and objects the
 * shorter one first. Source: PostgreSQL 15 manual §8.14.4.
 */
sealed interface Json extends Datums.Sized {
    /** The order of an object's keys: by length in bytes, then by bytes. */
    Comparator<String> KEYS = Comparator.<String>comparingInt(
                    key -> key.getBytes(StandardCharsets.UTF_8).length)
            .thenComparing(Datums::compareText);

    /** Place of the value's kind in the order. */
    int rank();

    /** Order among values of one kind. */
    int compareAlike(Json other);

    default int compareTo(Json other) {
        return rank() == other.rank() ? compareAlike(other) : Integer.compare(rank(), other.rank());
    }

    @Override
    default long heldBytes() {
        return 16;
    }

    /** {@code null}. */
    enum Absent implements Json {
        NULL;

        @Override
        public int rank() {
            return 0;
        }

        @Override
        public int compareAlike(Json other) {
            return 0;
        }
    }

    record Text(String value) implements Json {
        @Override
        public long heldBytes() {
            return 16 + Datums.bytesOf(value);
        }

        @Override
        public int rank() {
            return 1;
        }

        @Override
        public int compareAlike(Json other) {
            return Datums.compareText(value, ((Text) other).value);
        }
    }

    /** Equal numbers of different scale are equal. */
    record Number(BigDecimal value) implements Json {
        @Override
        public int rank() {
            return 2;
        }

        @Override
        public int compareAlike(Json other) {
            return value.compareTo(((Number) other).value);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Number number && value.compareTo(number.value) == 0;
        }

        @Override
        public int hashCode() {
            return Datums.hashable(value).hashCode();
        }
    }

    record Truth(boolean value) implements Json {
        @Override
        public int rank() {
            return 3;
        }

        @Override
        public int compareAlike(Json other) {
            return Boolean.compare(value, ((Truth) other).value);
        }
    }

    record Array(List<Json> elements) implements Json {
        @Override
        public long heldBytes() {
            long bytes = 32;
            for (Json element : elements) {
                bytes += element.heldBytes();
            }
            return bytes;
        }

        public Array {
            elements = List.copyOf(elements);
        }

        @Override
        public int rank() {
            return 4;
        }

        @Override
        public int compareAlike(Json other) {
            List<Json> others = ((Array) other).elements;
            int order = Integer.compare(elements.size(), others.size());
            for (int i = 0; i < elements.size() && order == 0; i++) {
                order = elements.get(i).compareTo(others.get(i));
            }
            return order;
        }
    }

    /** @param members ordered by {@link #KEYS} */
    record Members(SortedMap<String, Json> members) implements Json {
        @Override
        public long heldBytes() {
            long bytes = 48;
            for (Map.Entry<String, Json> member : members.entrySet()) {
                bytes +=
                        40 + Datums.bytesOf(member.getKey()) + member.getValue().heldBytes();
            }
            return bytes;
        }

        public Members {
            TreeMap<String, Json> sorted = new TreeMap<>(KEYS);
            sorted.putAll(members);
            members = sorted;
        }

        @Override
        public int rank() {
            return 5;
        }

        @Override
        public int compareAlike(Json other) {
            SortedMap<String, Json> others = ((Members) other).members;
            int order = Integer.compare(members.size(), others.size());
            Iterator<Map.Entry<String, Json>> next = others.entrySet().iterator();
            for (Map.Entry<String, Json> member : members.entrySet()) {
                if (order != 0) {
                    break;
                }
                Map.Entry<String, Json> against = next.next();
                order = KEYS.compare(member.getKey(), against.getKey());
                order = order == 0 ? member.getValue().compareTo(against.getValue()) : order;
            }
            return order;
        }
    }
}
