package io.biplane.scenario.language.bind;

import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.grammar.StreamKeys;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.model.StreamSpec;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.stream.Stream;

/**
 * The replication streams of a file. They are read before the clusters, because they decide which
 * virtual clusters a standby has.
 *
 * @param names as written, also of streams with problems
 * @param written the streams whose keys could be read
 */
@NullMarked
record Streams(List<String> names, List<MapShape.Named<String, Fields>> written) {
    static final String READER_SUFFIX = "-readonly";

    static Streams of(Fields file, Tree tree) {
        return new Streams(
                tree.at(ScenarioKeys.STREAMS.name()).map(Tree::keys).orElse(List.of()),
                file.optional(ScenarioKeys.STREAMS).orElse(List.of()).stream()
                        .filter(entry -> entry.value().isSure(StreamKeys.FROM)
                                && entry.value().isSure(StreamKeys.TO))
                        .toList());
    }

    List<StreamSpec> specs() {
        return written.stream().map(Streams::spec).toList();
    }

    private static StreamSpec spec(MapShape.Named<String, Fields> entry) {
        Fields fields = entry.value();
        return new StreamSpec(
                entry.key(),
                fields.value(StreamKeys.FROM),
                fields.value(StreamKeys.TO),
                fields.value(StreamKeys.AT),
                fields.optional(StreamKeys.RETENTION),
                fields.optional(StreamKeys.EXPIRATION_WINDOW),
                fields.value(StreamKeys.READER),
                fields.value(StreamKeys.STARTS_COMPLETE),
                entry.position());
    }

    /** The virtual clusters that streams create in a cluster, without the cluster's name. */
    List<String> createdIn(String cluster) {
        return specs().stream()
                .filter(stream -> stream.to().startsWith(cluster + "."))
                .flatMap(stream -> stream.hasReader()
                        ? Stream.of(stream.to(), stream.to() + READER_SUFFIX)
                        : Stream.of(stream.to()))
                .map(name -> name.substring(cluster.length() + 1))
                .toList();
    }

    /**
     * Whether a cluster is a standby and no source, so that it needs no virtual cluster of its own.
     */
    boolean isOnlyStandby(String cluster) {
        return !createdIn(cluster).isEmpty()
                && specs().stream()
                        .noneMatch(stream -> stream.from().startsWith(cluster + ".")
                                && !stream.to().startsWith(cluster + "."));
    }

    /** Whether a stream copies one virtual cluster to the other. */
    boolean copies(String from, String to) {
        return specs().stream()
                .anyMatch(stream -> stream.from().equals(from) && stream.to().equals(to));
    }
}
