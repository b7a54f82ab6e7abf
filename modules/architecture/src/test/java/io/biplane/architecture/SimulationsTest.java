package io.biplane.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The suites in {@code simulations} have a test for each fault that the language has. */
class SimulationsTest {
    private static final String CHAOS =
            "modules/junit/src/main/java/io/biplane/junit/sim/Chaos.java";

    /** A method of {@code Chaos}, and the verb that it stands for. */
    private static final Pattern SHORT_FORM =
            Pattern.compile("default Fault (\\w+)\\([^)]*\\) \\{\\s+return inject\\(\"(\\w+):");

    private static final Pattern INJECTED = Pattern.compile("chaos\\.inject\\(\\s*\"(\\w+):");

    @Test
    void every_fault_is_injected_by_a_test() throws ReflectiveOperationException {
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

        assertThat(faults(Verb.class)).contains("kill").isSubsetOf(injected);
    }

    private static List<String> faults(Class<?> verbs) throws ReflectiveOperationException {
        if (!verbs.isSealed()) {
            VerbFacts facts = (VerbFacts) verbs.getField("FACTS").get(null);
            return facts.fault() ? List.of(facts.word()) : List.of();
        }
        List<String> words = new ArrayList<>();
        for (Class<?> verb : verbs.getPermittedSubclasses()) {
            words.addAll(faults(verb));
        }
        return words;
    }
}
