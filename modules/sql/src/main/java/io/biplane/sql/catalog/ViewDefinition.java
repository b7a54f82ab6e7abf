package io.biplane.sql.catalog;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.sql.types.style.TextSettings;

import org.jspecify.annotations.NullMarked;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/**
 * The query of a view, and what its names meant when the view was created.
 *
 * @param sql canonical text
 * @param literals the settings of the defining session, by which its literals are read
 */
@NullMarked
public record ViewDefinition(String sql, List<Source> sources, TextSettings literals) {
    /**
     * A relation or type that the query names.
     *
     * @param written the parts of the name in the query
     * @param id negative for a system table
     * @param columns the names, by id, of the columns that it had. Later ones stay out of
     *     {@code *}.
     */
    public record Source(List<String> written, long id, SortedMap<Integer, String> columns) {}

    public ViewDefinition {
        sources = List.copyOf(sources);
    }

    public ViewDefinition withSql(String text) {
        return new ViewDefinition(text, sources, literals);
    }

    public ViewDefinition withSources(List<Source> others) {
        return new ViewDefinition(sql, others, literals);
    }

    public Optional<Source> source(List<String> written) {
        return sources.stream()
                .filter(source -> source.written().equals(written))
                .findFirst();
    }

    ViewDefinition withIds(LongUnaryOperator ids) {
        return withSources(sources.stream()
                .map(source -> source.id() < 0
                        ? source
                        : new Source(
                                source.written(), ids.applyAsLong(source.id()), source.columns()))
                .toList());
    }

    void write(ByteWriter out) {
        out.text(sql)
                .constant(literals.dateOrder())
                .constant(literals.intervalForm())
                .text(literals.zone().getId());
        out.list(sources, source -> {
            out.list(source.written(), out::text);
            out.signedVarint(source.id()).varint(source.columns().size());
            source.columns().forEach((id, name) -> out.varint(id).text(name));
        });
    }

    static ViewDefinition read(ByteReader in) {
        String sql = in.text();
        TextSettings usual = TextSettings.DEFAULT;
        TextSettings literals = new TextSettings(
                usual.dateForm(),
                in.constant(TextSettings.DateOrder.values()),
                in.constant(TextSettings.IntervalForm.values()),
                zone(in.text()),
                usual.extraFloatDigits(),
                usual.isByteaEscaped());
        List<Source> sources = in.list(() -> {
            List<String> written = in.list(in::text);
            long id = in.signedVarint();
            TreeMap<Integer, String> columns = new TreeMap<>();
            for (int count = in.count(1); count > 0; count--) {
                columns.put(in.varint32(), in.text());
            }
            return new Source(written, id, columns);
        });
        return new ViewDefinition(sql, sources, literals);
    }

    private static ZoneId zone(String id) {
        try {
            return ZoneId.of(id);
        } catch (DateTimeException unknown) {
            throw new CorruptDataException("unknown time zone " + id, unknown);
        }
    }
}
