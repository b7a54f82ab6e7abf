package io.biplane.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.scenario.language.grammar.VerbKeys;
import io.biplane.scenario.language.grammar.VerbShape;
import io.biplane.scenario.timeline.VerbFacts;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The suites in {@code simulations} have a test for each fault that the language has, and for each
 * verb that the tables of faults name.
 */
class SimulationsTest {
    private static final String CHAOS =
            "modules/junit/src/main/java/io/biplane/junit/sim/Chaos.java";

    /** A method of {@code Chaos}, and the verb that it stands for. */
    private static final Pattern SHORT_FORM =
            Pattern.compile("default Fault (\\w+)\\([^)]*\\) \\{\\s+return inject\\(\"(\\w+):");

    private static final Pattern INJECTED = Pattern.compile("chaos\\.inject\\(\\s*\"(\\w+):");

    /** A row of a table of faults, and its second cell. */
    private static final Pattern STEP_CELL =
            Pattern.compile("(?m)^\\|[^|]*\\|([^|]*)\\|[^|]*\\|[^|]*\\|$");

    /** The word with which a piece of code begins. */
    private static final Pattern FIRST_WORD = Pattern.compile("`(\\w+)[^`]*`");

    @Test
    void every_fault_is_injected_by_a_test() {
        List<String> faults =
                facts().filter(VerbFacts::fault).map(VerbFacts::word).toList();

        assertThat(faults).contains("kill").isSubsetOf(injected());
    }

    @Test
    void every_verb_in_the_tables_of_faults_is_injected_by_a_test() {
        List<String> verbs = facts().map(VerbFacts::word).toList();
        List<String> named = STEP_CELL
                .matcher(RepositoryText.all().get("docs/faults.md"))
                .results()
                .flatMap(row -> FIRST_WORD.matcher(row.group(1)).results())
                .map(code -> code.group(1))
                .filter(verbs::contains)
                .distinct()
                .toList();

        assertThat(named).contains("partition", "wipe", "finalize", "sql").isSubsetOf(injected());
    }

    private static TreeSet<String> injected() {
        Map<String, String> texts = RepositoryText.all();
        StringBuilder suites = new StringBuilder();
        texts.forEach((file, text) ->
                suites.append(file.matches("simulations/.*Test\\.java") ? text : ""));
        TreeSet<String> injected = new TreeSet<>();
        INJECTED.matcher(suites).results().forEach(step -> injected.add(step.group(1)));
        SHORT_FORM
                .matcher(texts.get(CHAOS))
                .results()
                .filter(form -> suites.indexOf("chaos." + form.group(1) + "(") >= 0)
                .forEach(form -> injected.add(form.group(2)));
        return injected;
    }

    private static Stream<VerbFacts> facts() {
        return VerbKeys.VERBS.stream().map(VerbShape::facts);
    }
}
