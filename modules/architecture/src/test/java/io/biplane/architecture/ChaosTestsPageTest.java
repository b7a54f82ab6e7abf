package io.biplane.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.TreeMap;
import java.util.regex.Pattern;

/** What the page on chaos tests shows is what the build builds as a stranger's project. */
class ChaosTestsPageTest {
    private static final String EXAMPLE = "examples/chaos-test/";

    /** A line with a file's name, and a block with its text. */
    private static final Pattern FILE =
            Pattern.compile("\\n`([^`\\n]+)`:\\n\\n```\\w+\\n(.*?\\n)```\\n", Pattern.DOTALL);

    /** Whoever makes the files that the page names in an empty folder has the example. */
    @Test
    void shows_each_file_of_the_example_whole_and_by_its_name() {
        TreeMap<String, String> texts = RepositoryText.all();
        TreeMap<String, String> shown = new TreeMap<>();
        FILE.matcher(texts.get("docs/chaos-tests.md"))
                .results()
                .forEach(file -> shown.put(EXAMPLE + file.group(1), file.group(2)));
        texts.keySet().removeIf(file -> !file.startsWith(EXAMPLE) || file.endsWith("README.md"));
        assertThat(shown).isNotEmpty().isEqualTo(texts);
    }

    @Test
    void starts_with_a_test_of_the_jdbc_example() {
        TreeMap<String, String> texts = RepositoryText.all();
        String test = texts.get("examples/jdbc-shop/src/test/java/shop/StockTest.java");
        assertThat(texts.get("docs/chaos-tests.md"))
                .containsSubsequence(
                        test.substring(test.indexOf("class StockTest")), "## Your first test");
    }

    @Test
    void the_readme_shows_a_test_of_the_spring_example() {
        TreeMap<String, String> texts = RepositoryText.all();
        String test = texts.get("examples/spring-shop/src/test/java/shop/OrdersTest.java");
        assertThat(texts.get("README.md"))
                .contains(test.substring(test.indexOf("@SpringBootTest")));
    }

    @Test
    void shows_how_clients_of_ones_own_are_written() {
        TreeMap<String, String> texts = RepositoryText.all();
        String sales = texts.get("examples/own-workload/src/test/java/tickets/TicketSales.java");
        assertThat(texts.get("docs/chaos-tests.md"))
                .contains(sales.substring(
                        sales.indexOf("    /** Looks"),
                        sales.indexOf("\n\n    @Override\n    public Duration")));
    }

    @Test
    void an_incident_is_retold_by_a_test_that_runs() {
        TreeMap<String, String> texts = RepositoryText.all();
        String test = texts.get(
                "simulations/src/test/java/io/biplane/simulations/SwitchFailureTest.java");
        assertThat(texts.get("docs/chaos-tests.md"))
                .contains(test.substring(test.indexOf("/** After")));
    }
}
