package io.biplane.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Each outage that is retold stands on the page of them, with who told it. */
class OutagesPageTest {
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| [^|]+ \\| [^|]+ \\| [^|]+ \\| \\[[^\\]]+\\]\\(\\.\\./"
                    + "(scenarios/outages/[a-z0-9-]+\\.yaml)\\) \\|$");

    @Test
    void each_outage_has_a_row_and_each_row_an_outage() {
        TreeMap<String, String> texts = RepositoryText.all();
        TreeSet<String> rows = ROW.matcher(texts.get("docs/validation.md"))
                .results()
                .map(row -> row.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(rows)
                .isNotEmpty()
                .isEqualTo(texts.keySet().stream()
                        .filter(file -> file.startsWith("scenarios/outages/"))
                        .collect(Collectors.toCollection(TreeSet::new)));
    }
}
