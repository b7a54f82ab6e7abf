package io.biplane.scenario.language.reference;

import static io.biplane.scenario.language.schema.Shape.object;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;

import io.biplane.scenario.language.grammar.ScenarioKeys;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The JSON Schema (2020-12) of scenario files, for editors. Nothing reads it at run time. */
public final class JsonSchema {
    private static final String SCENARIO = ScenarioKeys.SCENARIO.name();

    private JsonSchema() {}

    /** The schema as text, with a line end at its end. */
    public static String print() {
        Map<String, Object> definitions = new TreeMap<>();
        ScenarioKeys.SCENARIO.schema(definitions);
        Map<String, Object> schema = object(
                "$schema",
                "https://json-schema.org/draft/2020-12/schema",
                "title",
                "Biplane scenario",
                "description",
                ScenarioKeys.SCENARIO.doc(),
                "$ref",
                "#/$defs/" + SCENARIO,
                "$defs",
                definitions);
        StringWriter out = new StringWriter();
        try (JsonGenerator generator = new JsonFactory().createGenerator(out)) {
            DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
            DefaultPrettyPrinter printer = new DefaultPrettyPrinter();
            printer.indentObjectsWith(indenter);
            generator.setPrettyPrinter(printer);
            write(generator, schema);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return out + "\n";
    }

    private static void write(JsonGenerator out, Object value) throws IOException {
        if (value instanceof Map<?, ?> map) {
            out.writeStartObject();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                out.writeFieldName(String.valueOf(entry.getKey()));
                write(out, entry.getValue());
            }
            out.writeEndObject();
        } else if (value instanceof List<?> list) {
            out.writeStartArray();
            for (Object item : list) {
                write(out, item);
            }
            out.writeEndArray();
        } else if (value instanceof Boolean bool) {
            out.writeBoolean(bool);
        } else if (value instanceof Number number) {
            out.writeNumber(number.toString());
        } else {
            out.writeString(String.valueOf(value));
        }
    }
}
