package io.biplane.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.scenario.timeline.ApplicationFault;
import io.biplane.scenario.timeline.InstanceFault;
import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;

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
    void every_fault_is_injected_by_a_test() throws ReflectiveOperationException {
        List<String> faults = facts(Verb.class).stream()
                .filter(VerbFacts::fault)
                .map(VerbFacts::word)
                .toList();

        assertThat(faults).contains("kill").isSubsetOf(injected());
    }

    @Test
    void every_verb_in_the_tables_of_faults_is_injected_by_a_test()
            throws ReflectiveOperationException {
        List<String> verbs = facts(Verb.class).stream().map(VerbFacts::word).toList();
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

    private static List<VerbFacts> facts(Class<?> verbs) throws ReflectiveOperationException {
        if (verbs == ApplicationFault.class || verbs == InstanceFault.class) {
            return List.of(); // it needs an application, and module junit tests it with one
        }
        if (!verbs.isSealed()) {
            return List.of((VerbFacts) verbs.getField("FACTS").get(null));
        }
        List<VerbFacts> facts = new ArrayList<>();
        for (Class<?> verb : verbs.getPermittedSubclasses()) {
            facts.addAll(facts(verb));
        }
        return facts;
    }
}
