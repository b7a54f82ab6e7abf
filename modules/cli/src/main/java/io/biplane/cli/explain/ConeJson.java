package io.biplane.cli.explain;

import com.fasterxml.jackson.core.JsonGenerator;

import io.biplane.runner.cone.SpaceTime;
import io.biplane.runner.cone.SpaceTime.Arrow;
import io.biplane.runner.cone.SpaceTime.Mark;

import java.io.IOException;
import java.util.Locale;

/** A picture of space and time for programs. */
final class ConeJson {
    private ConeJson() {}

    static void write(JsonGenerator json, SpaceTime picture) throws IOException {
        json.writeStartObject();
        strings(json, "lanes", picture.lanes());
        strings(json, "left_out", picture.leftOut());
        json.writeArrayFieldStart("marks");
        for (Mark mark : picture.marks()) {
            json.writeStartObject();
            json.writeNumberField("at_ns", mark.atNanos());
            json.writeStringField("kind", mark.kind().name().toLowerCase(Locale.ROOT));
            json.writeStringField("lane", mark.lane());
            json.writeStringField("text", mark.text());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("messages");
        for (Arrow arrow : picture.arrows()) {
            message(json, arrow);
        }
        json.writeEndArray();
        json.writeStringField("title", picture.title());
        json.writeEndObject();
    }

    private static void strings(JsonGenerator json, String name, Iterable<String> texts)
            throws IOException {
        json.writeArrayFieldStart(name);
        for (String text : texts) {
            json.writeString(text);
        }
        json.writeEndArray();
    }

    private static void message(JsonGenerator json, Arrow arrow) throws IOException {
        json.writeStartObject();
        json.writeNumberField("alike", arrow.alike());
        if (arrow.way().isLost()) {
            json.writeStringField("lost_by", arrow.way().lostBy());
        } else {
            json.writeNumberField("arrives_at_ns", arrow.way().arrivesAtNanos());
        }
        json.writeNumberField("cause", arrow.cause().arrow());
        json.writeStringField("cause_text", arrow.cause().words());
        json.writeStringField("from", arrow.way().from());
        json.writeNumberField("number", arrow.number());
        json.writeNumberField("sent_at_ns", arrow.way().sentAtNanos());
        json.writeStringField("text", arrow.text());
        json.writeStringField("to", arrow.way().to());
        json.writeEndObject();
    }
}
