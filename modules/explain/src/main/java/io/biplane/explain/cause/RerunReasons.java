package io.biplane.explain.cause;

import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Cause.Kind;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.detail.OperationPath.Rerun;
import io.biplane.testbed.result.FaultWindow;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Explains a distributed query that failed and ran again on its gateway. A rerun reads one range
 * after another, so its time goes into many short waits, none of which is the cause.
 */
@NullMarked
final class RerunReasons {
    private RerunReasons() {}

    /**
     * The causes; empty unless the time after the first rerun is at least a share of the stretch.
     *
     * @param path cut to the stretch
     */
    static List<Cause> of(
            Troubles troubles, OperationPath path, long fromNanos, long untilNanos, double share) {
        List<Rerun> reruns = path.reruns().stream()
                .filter(rerun -> rerun.atNanos() >= fromNanos && rerun.atNanos() < untilNanos)
                .toList();
        if (reruns.isEmpty()
                || untilNanos - reruns.get(0).atNanos() < (untilNanos - fromNanos) * share) {
            return List.of();
        }
        Rerun first = reruns.get(0);
        List<Cause> chain = new ArrayList<>();
        chain.add(new Cause(
                Kind.FLOW,
                first.atNanos(),
                failure(first.error()) + ", so the query ran again on its gateway "
                        + first.gateway() + " alone, one range after another"
                        + (reruns.size() == 1
                                ? ""
                                : "; this happened " + reruns.size() + " times")));
        // A node that drains or is down refuses its flow, or leaves the gateway to read its ranges
        // remotely, where values are more often uncertain.
        Stream<FaultWindow> ofOtherNodes = troubles.nodesBeside(first.gateway()).stream()
                .filter(node -> !node.equals(first.gateway()))
                .flatMap(node -> troubles.timeline().naming(node, FaultWindow.Subject.NODE));
        FaultWindows.gravest(ofOtherNodes, fromNanos, first.atNanos())
                .map(FaultWindows::cause)
                .ifPresent(chain::add);
        return chain;
    }

    /** The two usual errors in words; their own texts name internals. */
    private static String failure(String error) {
        if (error.contains("the registry is draining")) {
            return "a draining SQL server refused its part of a distributed query";
        }
        return error.contains("ReadWithinUncertaintyInterval")
                ? "a part of a distributed query read a value within its clock uncertainty"
                : "a flow failed (" + error + ")";
    }
}
