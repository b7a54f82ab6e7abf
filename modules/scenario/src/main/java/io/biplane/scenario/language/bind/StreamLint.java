package io.biplane.scenario.language.bind;

import io.biplane.scenario.language.grammar.StreamKeys;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.Target;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reports streams that cannot work as written. */
@NullMarked
final class StreamLint {
    private final Known known;
    private final long horizonNanos;
    private final Set<String> destinations = new TreeSet<>();

    StreamLint(Known known, long horizonNanos) {
        this.known = known;
        this.horizonNanos = horizonNanos;
    }

    void check() {
        known.streams().written().forEach(this::check);
    }

    private void check(MapShape.Named<String, Fields> entry) {
        Fields fields = entry.value();
        if (Target.Coordinator.JOB_TYPES.contains(entry.key())) {
            report(
                    entry.position(),
                    "a stream cannot be called '" + entry.key() + "': coordinator(" + entry.key()
                            + ") names another job",
                    "choose another name, such as dr");
        }
        if (fields.value(StreamKeys.AT) >= horizonNanos) {
            report(
                    fields.position(StreamKeys.AT),
                    "the stream begins at " + DurationText.print(fields.value(StreamKeys.AT))
                            + ", not before the horizon " + DurationText.print(horizonNanos),
                    "give an earlier time, or a later horizon");
        }
        if (fields.value(StreamKeys.STARTS_COMPLETE) && fields.value(StreamKeys.AT) > 0) {
            report(
                    fields.position(StreamKeys.AT),
                    "a stream with 'starts_complete' exists before the run begins",
                    "remove 'at' or 'starts_complete'");
        }
        if (known.clusters().names().size() == 1) {
            report(
                    entry.position(),
                    "a stream needs two clusters, and the file has one",
                    "add a standby under 'clusters', such as west: { nodes: 3 }, and write to: west.main");
            return;
        }
        int failuresBefore = known.context().failures();
        String from = known.virtualCluster(
                fields.value(StreamKeys.FROM), fields.position(StreamKeys.FROM));
        String to = fields.value(StreamKeys.TO);
        Optional<Clusters.Found> standby = known.clusters()
                .find(
                        to,
                        cluster -> !from.startsWith(cluster.cluster() + "."),
                        fields.position(StreamKeys.TO));
        if (known.context().failures() == failuresBefore && standby.isPresent()) {
            checkEnds(fields, from, standby.get());
        }
    }

    private void checkEnds(Fields fields, String from, Clusters.Found to) {
        SourcePosition position = fields.position(StreamKeys.TO);
        String cluster = to.cluster().cluster();
        if (from.startsWith(cluster + ".")) {
            report(
                    position,
                    "both ends of the stream are in cluster '" + cluster + "'",
                    "name a virtual cluster of another cluster");
        } else if (to.name().equals(Known.SYSTEM)) {
            report(
                    position,
                    "a stream cannot lead to a system virtual cluster",
                    "write to: " + cluster + ".main");
        } else if (known.clusters()
                .spec(to.cluster())
                .flatMap(spec -> spec.virtualCluster(to.name()))
                .isPresent()) {
            report(
                    position,
                    "the stream creates '" + to.fullName() + "', which exists already",
                    "leave it out of 'virtual_clusters', or give the copy another name, such as "
                            + cluster + ".copy");
        } else if (!destinations.add(to.fullName())) {
            report(
                    position,
                    "two streams create '" + to.fullName() + "'",
                    "give each copy its own name");
        } else if (known.streams().specs().stream().anyMatch(other -> other.to().equals(from))) {
            report(
                    fields.position(StreamKeys.FROM),
                    "'" + from + "' is the standby of another stream, and cannot be a source",
                    "replicate from that stream's source");
        } else {
            known.loads().stream()
                    .filter(load -> load.virtualCluster().equals(to.fullName())
                            || load.virtualCluster().equals(to.fullName() + Streams.READER_SUFFIX))
                    .forEach(load -> report(
                            load.position(),
                            "load '" + load.name() + "' cannot create its table in '"
                                    + load.virtualCluster() + "', which a stream fills",
                            "run it in '" + from + "'; a failover moves its clients"));
        }
    }

    private void report(SourcePosition position, String message, String remedy) {
        known.context().mistake(position, message, remedy);
    }
}
