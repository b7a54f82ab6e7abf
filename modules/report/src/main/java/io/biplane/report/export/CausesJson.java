package io.biplane.report.export;

import com.fasterxml.jackson.core.JsonGenerator;

import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Outage;

import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** What clients felt and why, as JSON; one form for all files and commands. */
public final class CausesJson {
    private CausesJson() {}

    /** Writes an array of outages as a field. */
    public static void outages(JsonGenerator json, List<Outage> outages) throws IOException {
        json.writeArrayFieldStart("outages");
        for (Outage outage : outages) {
            json.writeStartObject();
            causes(json, outage.chain());
            json.writeNumberField("from_ns", outage.fromNanos());
            json.writeStringField("load", outage.load());
            json.writeArrayFieldStart("ranges");
            for (String range : outage.ranges()) {
                json.writeString(range);
            }
            json.writeEndArray();
            json.writeNumberField("until_ns", outage.untilNanos());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** Writes a chain of causes as a field. */
    public static void causes(JsonGenerator json, List<Cause> chain) throws IOException {
        json.writeArrayFieldStart("causes");
        for (Cause cause : chain) {
            json.writeStartObject();
            json.writeNumberField("at_ns", cause.atNanos());
            json.writeStringField("kind", cause.kind().name().toLowerCase(Locale.ROOT));
            json.writeStringField("text", cause.text());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
