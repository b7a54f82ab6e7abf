package io.biplane.search.diff;

import com.fasterxml.jackson.core.JsonGenerator;

import io.biplane.report.console.TraceLine;
import io.biplane.search.diff.Parting.Branch;
import io.biplane.search.diff.Parting.Event;

import java.io.IOException;
import java.util.List;

/** Tells programs where two runs part. Times are virtual nanoseconds since the run's zero. */
public final class PartingJson {
    private PartingJson() {}

    public static void write(JsonGenerator json, Parting parting) throws IOException {
        json.writeStartObject();
        json.writeNumberField("at_ns", parting.atNanos());
        events(json, "before", parting.before());
        branch(json, "first", parting.first());
        json.writeNumberField("same_events", parting.sameCount());
        branch(json, "second", parting.second());
        json.writeStringField("variant", parting.label());
        json.writeEndObject();
    }

    private static void branch(JsonGenerator json, String name, Branch branch) throws IOException {
        json.writeObjectFieldStart(name);
        events(json, "causes", branch.causes());
        events(json, "elsewhere", branch.elsewhere().stream().toList());
        json.writeStringField("ending", branch.ending());
        events(json, "events", branch.events());
        json.writeStringField("name", branch.name());
        json.writeEndObject();
    }

    private static void events(JsonGenerator json, String name, List<Event> events)
            throws IOException {
        json.writeArrayFieldStart(name);
        for (Event event : events) {
            json.writeStartObject();
            json.writeNumberField("at_ns", event.atNanos());
            json.writeStringField("host", event.event().host());
            json.writeStringField("kind", TraceLine.word(event.event()));
            json.writeNumberField("number", event.number());
            json.writeStringField("text", TraceLine.content(event.event()));
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
