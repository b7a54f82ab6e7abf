package io.biplane.runner;

import io.biplane.kernel.trace.StateChange;
import io.biplane.node.change.NodeChange;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.StepOutcome;
import io.biplane.sqlserver.change.SqlServerChange;

import org.jspecify.annotations.NullMarked;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Collects the reasons for which nodes and SQL servers refused to start. */
@NullMarked
final class StartRefusals {
    private final Map<Refusal, Set<String>> hosts = new LinkedHashMap<>();

    private record Refusal(String server, String reason) {}

    void change(String host, StateChange change) {
        switch (change) {
            case SqlServerChange.ServerRefused(String virtualCluster, String reason) ->
                add(host, "the SQL server of " + virtualCluster, reason);
            case NodeChange.BinaryRefused refused -> add(host, "the node", refused.reason());
            case NodeChange.DiskRefused(String reason) -> add(host, "the node", reason);
            default -> {}
        }
    }

    private void add(String host, String server, String reason) {
        hosts.computeIfAbsent(new Refusal(server, reason), _ -> new TreeSet<>()).add(host);
    }

    /** One for each reason that no check and no step gives already. */
    List<String> notes(List<CheckResult> checks, List<StepOutcome> steps) {
        List<String> given = Stream.concat(
                        checks.stream().map(CheckResult::detail),
                        steps.stream().map(StepOutcome::detail))
                .toList();
        return hosts.entrySet().stream()
                .filter(one -> given.stream()
                        .noneMatch(text -> text.contains(one.getKey().reason())))
                .map(one -> one.getKey().server() + " refused to start on "
                        + String.join(", ", one.getValue()) + ": "
                        + one.getKey().reason())
                .toList();
    }
}
