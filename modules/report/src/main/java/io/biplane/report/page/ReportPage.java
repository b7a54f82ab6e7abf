package io.biplane.report.page;

import io.biplane.report.outline.Account;
import io.biplane.report.outline.Unmet;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.Lane;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The report page: the verdict, the outage and the main chart first, and internals in folds. */
@NullMarked
record ReportPage(RunResult result) {
    String render() {
        return Html.of((out, tags) -> JteReportGenerated.render(out, tags, this));
    }

    /** The accounts of the variants that have something. */
    List<Account> having(Function<VariantResult, List<?>> part) {
        return Account.of(result).stream()
                .filter(one -> !part.apply(one.variant()).isEmpty())
                .toList();
    }

    String sign() {
        return switch (result.verdict()) {
            case PASSED -> "✓";
            case FAILED -> "✗";
            case INCONCLUSIVE, INTERRUPTED -> "?";
        };
    }

    String inWords() {
        Optional<CheckResult.Kind> stop = result.stops().stream().findFirst();
        if (stop.isPresent()) {
            return switch (stop.get()) {
                case INVARIANT -> "an invariant was violated";
                case EXCEPTION -> "a workload threw an exception";
                default -> "the simulator crashed";
            };
        }
        return Unmet.tally(result);
    }

    /** The subfolder of a variant's files, with its slash; empty if nothing is compared. */
    String folder(Account account) {
        return result.header().scenarios().size() == 1
                ? ""
                : account.variant().variant().fileName() + "/";
    }

    /** Such as {@code n1, n2: LIVE; n4: DOWN}. A chart would have only full bars. */
    static String unchanged(List<Lane> lanes) {
        return lanes.stream()
                .collect(Collectors.groupingBy(
                        lane -> lane.segments().getFirst().value(),
                        TreeMap::new,
                        Collectors.mapping(Lane::subject, Collectors.joining(", "))))
                .entrySet()
                .stream()
                .map(same -> same.getValue() + ": " + same.getKey())
                .collect(Collectors.joining("; "));
    }
}
