package io.biplane.report.swarm;

import com.fasterxml.jackson.core.JsonGenerator;

import io.biplane.report.export.JsonText;
import io.biplane.runner.swarm.BuggifyCoverage;
import io.biplane.runner.swarm.CanaryRun;
import io.biplane.runner.swarm.ChangeCoverage;
import io.biplane.runner.swarm.Floors;
import io.biplane.runner.swarm.PhaseOutages;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Share;
import io.biplane.scenario.expect.Coverage;
import io.biplane.testbed.result.ChangesSeen;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** {@code summary.json}: what the swarm tried and what it found. Keys are sorted. */
final class SwarmJson {
    /** Grows when a key changes its meaning or goes away. */
    private static final int FORMAT = 1;

    private final Swarm swarm;
    private final JsonGenerator json;

    private SwarmJson(Swarm swarm, JsonGenerator json) {
        this.swarm = swarm;
        this.json = json;
    }

    static String of(Swarm swarm, String verdict, List<String> missed) {
        return JsonText.of(json -> new SwarmJson(swarm, json).write(verdict, missed));
    }

    private void write(String verdict, List<String> missed) throws IOException {
        json.writeStartObject();
        json.writeStringField("build", swarm.files().get(0).header().buildId());
        buggified();
        canaries();
        changes(swarm.changes());
        json.writeNumberField("exploring", swarm.exploring());
        json.writeArrayFieldStart("failures");
        for (Map.Entry<FailureClass, List<SwarmRun>> failure : swarm.failures().entrySet()) {
            failure(failure.getKey(), failure.getValue());
        }
        json.writeEndArray();
        json.writeObjectFieldStart("faults");
        for (Map.Entry<String, Integer> fault : swarm.faults().entrySet()) {
            json.writeNumberField(fault.getKey(), fault.getValue());
        }
        json.writeEndObject();
        strings("files", swarm.files().stream().map(Swarm.File::path).toList());
        json.writeNumberField("format", FORMAT);
        strings("missed", missed);
        outages();
        share("repeated", swarm.repeated());
        json.writeNumberField("runs", swarm.runs().size());
        json.writeNumberField("runs_wanted", swarm.wanted());
        json.writeStringField("seeds", swarm.seeds());
        share("served", Floors.served(swarm));
        json.writeObjectFieldStart("shares");
        for (SwarmRun.Verdict each : SwarmRun.Verdict.values()) {
            share(RunLines.word(each), swarm.share(each));
        }
        json.writeEndObject();
        json.writeArrayFieldStart("sometimes");
        for (Swarm.Sometimes some : swarm.sometimes()) {
            json.writeStartObject();
            json.writeStringField("file", some.file().path());
            share("runs", some.share());
            json.writeStringField("what", some.what());
            json.writeEndObject();
        }
        json.writeEndArray();
        worst();
        // The store's list looks for it at the end of the file.
        json.writeStringField("verdict", verdict.toLowerCase(Locale.ROOT));
        json.writeEndObject();
    }

    /** Runs in which a point could fire, in which it did, and how often. */
    private void buggified() throws IOException {
        json.writeObjectFieldStart("buggify");
        for (BuggifyCoverage each : swarm.buggified()) {
            json.writeObjectFieldStart(each.point().word());
            json.writeNumberField("active", each.active());
            json.writeNumberField("fired", each.fired());
            json.writeNumberField("reached", each.reached());
            json.writeEndObject();
        }
        json.writeEndObject();
    }

    /** Runs in each bin, by phase; the last bin has no end. */
    private void outages() throws IOException {
        json.writeObjectFieldStart("outages");
        numbers("bin_ends_seconds", PhaseOutages.BIN_SECONDS);
        json.writeArrayFieldStart("phases");
        for (PhaseOutages phase : swarm.outages()) {
            json.writeStartObject();
            json.writeNumberField("longest_nanos", phase.longestNanos());
            json.writeStringField("phase", phase.phase());
            json.writeStringField(
                    "replay", swarm.file(phase.longest()).replayCommand(phase.longest()));
            numbers("runs", phase.runs());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private void numbers(String name, List<Integer> values) throws IOException {
        json.writeArrayFieldStart(name);
        for (int value : values) {
            json.writeNumber(value);
        }
        json.writeEndArray();
    }

    private void canaries() throws IOException {
        json.writeArrayFieldStart("canaries");
        for (CanaryRun canary : swarm.canaries()) {
            json.writeStartObject();
            json.writeStringField("file", canary.run().file());
            strings(
                    "found_by",
                    canary.foundBy().stream().map(FailureClass::toString).toList());
            json.writeStringField("planted", canary.canary().words());
            json.writeNumberField("seed", canary.run().seed());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** Runs by kind of change, and there by fault; those that saw it at all are under "runs". */
    private void changes(ChangeCoverage changes) throws IOException {
        json.writeObjectFieldStart("changes");
        for (String kind : changes.runs().keySet()) {
            json.writeObjectFieldStart(kind);
            json.writeObjectFieldStart("during");
            for (String fault : changes.faults()) {
                json.writeNumberField(fault, changes.runs(kind, fault));
            }
            json.writeEndObject();
            json.writeNumberField("runs", changes.runs(kind, ChangesSeen.WHOLE_RUN));
            json.writeEndObject();
        }
        json.writeEndObject();
        strings(
                "changes_missing",
                changes.missing().stream().map(Coverage.Word::word).toList());
    }

    private void failure(FailureClass failure, List<SwarmRun> runs) throws IOException {
        json.writeStartObject();
        json.writeObjectFieldStart("also_broken");
        for (Map.Entry<FailureClass, Integer> other : Swarm.alsoBroken(runs).entrySet()) {
            json.writeNumberField(other.getKey().toString(), other.getValue());
        }
        json.writeEndObject();
        json.writeStringField("kind", RunLines.word(failure.kind()));
        json.writeStringField("replay", swarm.file(runs.get(0)).replayCommand(runs.get(0)));
        json.writeArrayFieldStart("runs");
        for (SwarmRun run : runs) {
            json.writeStartObject();
            json.writeStringField("file", run.file());
            json.writeStringField("repeated", RunLines.word(run.confirmation()));
            json.writeNumberField("seed", run.seed());
            strings("variants", run.brokenVariants());
            json.writeEndObject();
        }
        json.writeEndArray();
        shared(runs);
        json.writeStringField("what", failure.toString());
        json.writeEndObject();
    }

    /** The runs to look at first; one that has not come to its end has no outage. */
    private void worst() throws IOException {
        List<SwarmRun> runs = swarm.worst(SwarmPage.WORST_COUNT);
        json.writeObjectFieldStart("to_look_at");
        json.writeArrayFieldStart("runs");
        for (SwarmRun run : runs) {
            json.writeStartObject();
            json.writeStringField("file", run.file());
            Optional<SeedRun> whole = run.run().filter(made -> !made.isStopped());
            if (whole.isPresent()) {
                json.writeNumberField(
                        "longest_outage_nanos", Math.round(whole.get().outageNanos()));
            }
            json.writeStringField("replay", swarm.file(run).replayCommand(run));
            json.writeNumberField("seed", run.seed());
            json.writeStringField("verdict", RunLines.word(run.verdict()));
            json.writeEndObject();
        }
        json.writeEndArray();
        shared(runs);
        json.writeEndObject();
    }

    /** What each of these runs has and not all others, with its share of all runs. */
    private void shared(List<SwarmRun> runs) throws IOException {
        json.writeObjectFieldStart("shared");
        for (Map.Entry<String, Share> trait : new TreeMap<>(swarm.sharedBy(runs)).entrySet()) {
            share(trait.getKey(), trait.getValue());
        }
        json.writeEndObject();
    }

    private void strings(String name, List<String> values) throws IOException {
        json.writeArrayFieldStart(name);
        for (String value : values) {
            json.writeString(value);
        }
        json.writeEndArray();
    }

    private void share(String name, Share share) throws IOException {
        json.writeObjectFieldStart(name);
        json.writeNumberField("count", share.count());
        json.writeNumberField("of", share.total());
        json.writeArrayFieldStart("wilson_95");
        json.writeRawValue(String.format(Locale.ROOT, "%.6f", share.low()));
        json.writeRawValue(String.format(Locale.ROOT, "%.6f", share.high()));
        json.writeEndArray();
        json.writeEndObject();
    }
}
