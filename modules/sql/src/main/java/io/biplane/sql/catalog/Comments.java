package io.biplane.sql.catalog;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;

import org.jspecify.annotations.NullMarked;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The texts of COMMENT ON for one descriptor and its parts. */
@NullMarked
public record Comments(SortedMap<String, String> byPart) {
    public static final Comments NONE = new Comments(new TreeMap<>());

    /** The part that stands for the object itself. */
    public static final String SELF = "";

    /** The part of a database that stands for its schema {@code public}. */
    public static final String PUBLIC_SCHEMA = "public";

    public Comments {
        byPart = Collections.unmodifiableSortedMap(new TreeMap<>(byPart));
    }

    public static String column(int id) {
        return "c" + id;
    }

    public static String index(long id) {
        return "i" + id;
    }

    public static String constraint(String name) {
        return "k" + name;
    }

    public Optional<String> on(String part) {
        return Optional.ofNullable(byPart.get(part));
    }

    /** An absent or empty text removes the comment. */
    public Comments with(String part, Optional<String> text) {
        TreeMap<String, String> all = new TreeMap<>(byPart);
        text.filter(some -> !some.isEmpty())
                .ifPresentOrElse(some -> all.put(part, some), () -> all.remove(part));
        return new Comments(all);
    }

    /** After indexes have got new ids. */
    public Comments withIndexIds(Map<Long, Long> ids) {
        Comments moved = this;
        for (Map.Entry<Long, Long> id : ids.entrySet()) {
            moved = moved.with(index(id.getValue()), on(index(id.getKey())))
                    .with(index(id.getKey()), Optional.empty());
        }
        return moved;
    }

    void write(ByteWriter out) {
        out.varint(byPart.size());
        byPart.forEach((part, text) -> out.text(part).text(text));
    }

    static Comments read(ByteReader in) {
        TreeMap<String, String> all = new TreeMap<>();
        for (int left = in.count(2); left > 0; left--) {
            all.put(in.text(), in.text());
        }
        return new Comments(all);
    }
}
