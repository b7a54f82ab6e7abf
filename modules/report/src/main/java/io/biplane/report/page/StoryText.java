package io.biplane.report.page;

import io.biplane.report.outline.Account;
import io.biplane.report.outline.Story;
import io.biplane.runner.api.VariantResult;

import java.util.List;
import java.util.Locale;

/** The page's story as plain text. */
public final class StoryText {
    private StoryText() {}

    /** A line each: {@code 12.0s timeline kill n2}. The caller prints the failed checks. */
    public static List<String> of(VariantResult variant) {
        return new Account(variant)
                .story().stream()
                        .filter(line -> line.voice() != Story.Voice.CHECK)
                        .map(line -> String.format(
                                Locale.ROOT,
                                "%7.3fs  %-8s  %s",
                                line.atNanos() / 1e9,
                                line.voice().word(),
                                line.text()))
                        .toList();
    }
}
