package io.biplane.scenario.timeline;

import io.biplane.base.id.ClusterVersion;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * The keys that verbs share. A verb's component without a {@link Key} has that of its name here.
 */
@NullMarked
public record CommonKeys(
        @Key(name = "node", form = Form.NODES, doc = "The target node or nodes.")
        List<Target> nodes,

        @Key(name = "from", form = Form.LINK_ENDS, doc = "Nodes whose packets are affected.")
        List<Target> from,

        @Key(
                name = "to",
                form = Form.OTHER_SIDE,
                otherwise = "others",
                doc =
                        "Nodes on the other side. With from: all_nodes, 'others' means all links between nodes.")
        List<Target> to,

        @Key(
                name = "virtual_cluster",
                form = Form.VIRTUAL_CLUSTER,
                otherwise = "main",
                doc = "The target virtual cluster.")
        String virtualCluster,

        @Key(name = "load", form = Form.LOAD, doc = "The load whose clients are affected.")
        String load,

        @Key(name = "stream", form = Form.STREAM, doc = "Name of the stream.")
        String stream,

        @Key(name = "range", form = Form.RANGE, isDrawn = true, doc = "The target range.")
        RangeRef range,

        @Key(
                name = "statement",
                form = Form.TEXT,
                doc = "One SQL statement, or several with semicolons between them.")
        String statement,

        @Key(
                name = "version",
                form = Form.VERSION,
                isDrawn = true,
                doc = "Release of the new binary.")
        ClusterVersion version,

        @Key(
                name = "clients",
                form = Form.DNS_TTL,
                doc =
                        "How the clients find the new primary. Default: the step closes their connections and moves them at once.")
        Optional<Long> dnsTtlNanos,

        @Key(
                name = "expect_error",
                form = Form.REFUSAL,
                doc = "The step must be refused with this SQLSTATE, or with a message that contains"
                        + " this text; otherwise the run fails.")
        Optional<Refusal> refusal) {}
