package io.biplane.report.outline;

import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.expect.SqlInvariant;
import io.biplane.testbed.result.Outcome;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A check or a threshold that failed or could not be decided.
 *
 * @param query of an SQL invariant that has a name of its own
 */
public record Unmet(Account account, Expectation expectation, Optional<String> query) {
    /** Those of a run: failures first, and among them checks before thresholds. */
    public static List<Unmet> of(RunResult result) {
        return Account.of(result).stream()
                .flatMap(account -> account.expectations().stream()
                        .map(one -> new Unmet(account, one, query(result, account, one))))
                .filter(one -> one.expectation.outcome() != Outcome.HELD)
                .sorted(Comparator.comparing(
                                (Unmet one) -> one.expectation.outcome() != Outcome.BROKEN)
                        .thenComparing(one -> one.expectation.check().isEmpty()))
                .toList();
    }

    private static Optional<String> query(RunResult result, Account account, Expectation one) {
        return result.header().scenarios().stream()
                .filter(scenario -> scenario.variant().equals(account.variant().variant()))
                .flatMap(scenario -> scenario.expectations().always().stream())
                .filter(check -> check.label().equals(one.name()))
                .flatMap(check -> check.invariant().stream())
                .filter(invariant -> invariant.name().isPresent())
                .map(SqlInvariant::text)
                .findFirst();
    }

    /** What was expected, when it failed and what was seen. */
    public String text() {
        return expectation.verdict() + account.label(" with ", "") + ": " + expectation.seen()
                + query.map(text -> ". The query is " + text).orElse("");
    }

    /**
     * Such as {@code 2 of 14 expectations failed}. Notes that make a run inconclusive count as
     * undecided, and so do default checks that are only remarked on.
     */
    public static String tally(RunResult result) {
        List<VariantResult.Findings> findings =
                result.variants().stream().map(VariantResult::findings).toList();
        long remarked = findings.stream()
                .mapToLong(VariantResult.Findings::undecidedDefaultCount)
                .sum();
        long noted = findings.stream().mapToLong(found -> found.notes().size()).sum();
        long all = remarked
                + noted
                + findings.stream()
                        .mapToLong(found ->
                                found.checks().size() + found.thresholds().size())
                        .sum();
        List<Unmet> unmet = of(result);
        long failed = unmet.stream()
                .filter(one -> one.expectation.outcome() == Outcome.BROKEN)
                .count();
        long undecided = unmet.size() - failed + remarked + noted;
        String ofAll = " of " + all + (all == 1 ? " expectation" : " expectations");
        if (unmet.isEmpty() && noted == 0) {
            return all == 0
                    ? "no expectations"
                    : (all - remarked) + ofAll + " passed"
                            + (remarked == 0 ? "" : ", " + remarked + " could not be decided");
        }
        if (failed == 0) {
            return undecided + ofAll + " could not be decided";
        }
        return failed + ofAll + " failed"
                + (undecided == 0 ? "" : ", " + undecided + " could not be decided");
    }
}
