package io.biplane.report.export;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.cfg.EnumFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;

import java.io.UncheckedIOException;

/**
 * Writes records as JSON. Keys are the components in their order, in snake case, with {@code _ns}
 * for {@code Nanos}. Empty optionals are left out, and constants are in lower case.
 * {@link JsonForms} has the keys of the results' own records.
 */
public final class JsonText {
    private static final DefaultIndenter INDENTER = new DefaultIndenter("  ", "\n");

    static final JsonMapper MAPPER = JsonForms.addTo(JsonMapper.builder())
            .addModule(new Jdk8Module())
            .propertyNamingStrategy(new Keys())
            .defaultPropertyInclusion(JsonInclude.Value.construct(
                    JsonInclude.Include.NON_ABSENT, JsonInclude.Include.ALWAYS))
            .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
            .enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
            .disable(
                    MapperFeature.AUTO_DETECT_IS_GETTERS,
                    MapperFeature.SORT_CREATOR_PROPERTIES_FIRST)
            .build();

    private static final ObjectWriter LINE = MAPPER.writer();

    private static final ObjectWriter PRETTY = LINE.with(
            new DefaultPrettyPrinter().withObjectIndenter(INDENTER).withArrayIndenter(INDENTER));

    private JsonText() {}

    private static final class Keys extends PropertyNamingStrategies.SnakeCaseStrategy {
        private static final long serialVersionUID = 1;

        @Override
        public String translate(String component) {
            return super.translate(component.replace("Nanos", "Ns"));
        }
    }

    /**
     * JSON that a person can read as well: an entry a line, two blanks a level, a line feed at the
     * end.
     */
    public static String of(Object value) {
        return text(PRETTY, value);
    }

    /** As {@link #of}, with the entries of an array side by side. */
    public static String withInlineArrays(Object value) {
        return text(LINE.withDefaultPrettyPrinter(), value);
    }

    /** The text of one value on one line, which ends with a line feed: for files of many values. */
    public static String line(Object value) {
        return text(LINE, value);
    }

    private static String text(ObjectWriter writer, Object value) {
        try {
            return writer.writeValueAsString(value) + "\n";
        } catch (JsonProcessingException impossible) {
            throw new UncheckedIOException("a text in memory cannot be written", impossible);
        }
    }
}
