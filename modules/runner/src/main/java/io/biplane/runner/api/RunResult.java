package io.biplane.runner.api;

import java.util.List;

/**
 * A whole run: all variants of one scenario with one seed.
 *
 * @param variants in the order of {@link RunHeader#scenarios()}; fewer when the run was interrupted
 * @param verdict the worst of the variants', or INTERRUPTED
 */
public record RunResult(RunHeader header, List<VariantResult> variants, RunVerdict verdict) {
    public RunResult {
        variants = List.copyOf(variants);
    }

    /** Result with the worst verdict of its variants. */
    public static RunResult of(RunHeader header, List<VariantResult> variants) {
        return new RunResult(
                header,
                variants,
                RunVerdict.worst(variants.stream().map(VariantResult::verdict).toList()));
    }

    /** What has stopped variants before their end, in their order. */
    public List<CheckResult.Kind> stops() {
        return variants.stream()
                .flatMap(variant -> variant.findings().checks().stream())
                .map(CheckResult::kind)
                .filter(CheckResult.Kind::endsRun)
                .toList();
    }

    /** Digests of the variants' traces, in their order: what a replay has to repeat. */
    public List<String> digests() {
        return variants.stream().map(variant -> variant.trace().digest()).toList();
    }
}
