package io.biplane.cli.explain;

import io.biplane.report.cone.ConeText;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.cone.SpaceTime;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What there is to tell of a variant.
 *
 * @param label of the variant; empty when nothing is compared
 * @param words about its outages and slowest operations; none when somebody is followed
 * @param result as far as the run came; empty when it has stopped and could not tell even that
 * @param picture empty when nothing was asked and nothing is broken, or nothing led to it
 * @param page with the picture
 */
public record Told(
        String label,
        List<String> words,
        Optional<VariantResult> result,
        Optional<SpaceTime> picture,
        Optional<Path> page) {
    public Told {
        words = List.copyOf(words);
    }

    /** The same, with these lines first. */
    Told after(List<String> first) {
        return new Told(
                label,
                Stream.concat(first.stream(), words.stream()).toList(),
                result,
                picture,
                page);
    }

    Told with(SpaceTime drawn, Optional<Path> written) {
        return new Told(label, words, result, Optional.of(drawn), written);
    }

    /**
     * All of it for a terminal.
     *
     * @param isUnicode whether that shows more than ASCII
     */
    public List<String> lines(boolean isUnicode) {
        List<String> lines = new ArrayList<>(words);
        if (picture.isPresent()) {
            if (!lines.isEmpty()) {
                lines.add("");
            }
            lines.addAll(ConeText.of(picture.get(), isUnicode));
        }
        page.ifPresent(path -> {
            lines.add("");
            lines.add("picture  " + path);
        });
        return lines;
    }
}
