package io.biplane.sql.scalar;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** All short texts and patterns of a few letters, against what the JDK finds. */
class TextSearchTest {
    @Test
    void when_aPartIsSought_then_itIsFoundWhereItFirstStands() {
        List<String> texts = words(List.of("a", "b"), 9);
        for (String part : words(List.of("a", "b"), 6)) {
            TextSearch search = new TextSearch(part.codePoints().toArray());
            assertThat(texts)
                    .as(part)
                    .allMatch(text -> text.indexOf(part)
                            == search.find(text.codePoints().toArray(), 0, text.length()));
        }
    }

    @Test
    void when_aTextIsLikeAPattern_then_itMatchesItsRegularExpression() {
        List<String> texts = words(List.of("a", "😀", "%"), 4);
        for (String pattern : words(List.of("a", "😀", "_", "%", "\\%"), 5)) {
            Pattern same =
                    Pattern.compile(pattern.replace('_', '.').replaceAll("(?<!\\\\)%", ".*"));
            assertThat(texts)
                    .as(pattern)
                    .allMatch(text -> LikePattern.matches(text, pattern, Steps.UNCOUNTED)
                            == same.matcher(text).matches());
        }
    }

    private static List<String> words(List<String> letters, int lengthMax) {
        List<String> words = new ArrayList<>(List.of(""));
        if (lengthMax > 0) {
            for (String rest : words(letters, lengthMax - 1)) {
                letters.forEach(letter -> words.add(letter + rest));
            }
        }
        return words;
    }
}
