package io.biplane.cli.fuzz;

import io.biplane.base.random.SimRandom;
import io.biplane.scenario.expect.Coverage;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.language.types.Sizes;
import io.biplane.settings.registry.SettingDefinition;
import io.biplane.settings.registry.SettingsRegistry;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What words of a drawn file may be: patterns of the language with what they stand for put in place
 * of each name, time and number, so that most of what is drawn refers to something that is there,
 * and nothing runs for long.
 */
final class Vocabulary {
    /** Whole numbers begin at their least and go this far; a percentage goes all the way. */
    private static final int SPREAD = 5;

    private static final List<String> STATEMENTS = List.of(
            "SELECT 1",
            "SHOW CLUSTER SETTING version",
            "SHOW VIRTUAL CLUSTERS",
            "SELECT count(*) FROM kv",
            "CREATE TABLE more (id INT8 PRIMARY KEY)",
            "nonsense: \"quoted\" # no comment");
    private static final List<String> VALUES =
            List.of("true", "false", "5s", "200ms", "7", "55000");

    /** The pattern allows terabytes, which take long to preload. */
    private static final List<String> PRELOADS = List.of("1MB", "50MiB", "1.5GB");

    private final SimRandom random;
    private final String wanted;
    /** {@code <virtual cluster>.<load>}, in the order they were drawn. */
    private final List<String> tables = new ArrayList<>();

    private final List<String> names = new ArrayList<>(List.of("main", "us-east", "us-east-a"));
    private final List<String> loads = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private final List<String> choices = new ArrayList<>();

    Vocabulary(SimRandom random, String wanted) {
        this.random = random;
        this.wanted = wanted;
    }

    void addLoad(String name, String virtualCluster) {
        loads.add(name);
        tables.add(virtualCluster + "." + name);
    }

    void addName(String name) {
        names.add(name);
    }

    /** A step can be called by its id and by its verb. */
    void addStep(String idOrVerb) {
        steps.add(idOrVerb);
    }

    /** A variant can be called by one of its choices: {@code version=24.1}. */
    void addChoice(String choice) {
        choices.add(choice);
    }

    /** A text of the type, most often one that makes sense in this file. */
    String draw(ScalarType<?> type) {
        return draw(type, wanted);
    }

    /** The same with a word that gets every other chance. */
    String draw(ScalarType<?> type, String preferred) {
        if (!type.words().isEmpty()) {
            boolean isPreferred = type.words().contains(preferred) && random.chance(0.5);
            return isPreferred ? preferred : one(type.words());
        }
        if (type.schema().get("minimum") instanceof Integer least
                && type.schema().get("maximum") instanceof Integer most) {
            int spread = most == 100 ? 100 : Math.min(most - least, SPREAD);
            return String.valueOf(least + random.nextInt(spread + 1));
        }
        if (type == Sizes.DATA) {
            return one(PRELOADS);
        }
        if (type.pattern().equals(".*")) {
            return one(random.chance(0.5) ? STATEMENTS : VALUES);
        }
        String pattern = type.pattern();
        for (Map.Entry<String, String> entry : meanings(type).entrySet()) {
            pattern = pattern.replace(entry.getKey(), entry.getValue());
        }
        return PatternText.draw(pattern, random, preferred);
    }

    /** A cluster setting with its default as value. */
    String[] setting() {
        List<SettingDefinition> all = SettingsRegistry.instance().all();
        SettingDefinition drawn = all.get(random.nextInt(all.size()));
        return new String[] {drawn.name(), drawn.defaultValue()};
    }

    /**
     * What stands for parts of patterns, the longest first: a name within a table's name is no name
     * of its own.
     */
    private Map<String, String> meanings(ScalarType<?> type) {
        String name = Names.NAME_TYPE.pattern();
        boolean isOfLoad = List.of("metric", "check").contains(type.name());
        Map<String, String> meanings = new LinkedHashMap<>();
        String inCluster = "(" + ScenarioDraw.CLUSTER + "\\.)?";
        meanings.put(Names.VIRTUAL_CLUSTER.pattern(), inCluster + "(main|system)");
        meanings.put(Names.VIRTUAL_CLUSTER.pattern().replace(name, ""), inCluster);
        meanings.put(name + "\\." + name, oneOf(tables, "main.kv"));
        meanings.put(name + "-[1-9]", oneOf(loads, "kv") + "-[1-3]");
        meanings.put(
                name + "(\\.[a-z0-9_-]+){0,2}", oneOf(loads, "kv") + "(\\.(read|write|transfer))?");
        if (choices.isEmpty()) {
            meanings.put("( with [^ =]+=.+)?", "");
        }
        meanings.put("with [^ =]+=.+", "with " + oneOf(choices, "version=24.1"));
        meanings.put(Names.STEP_ID.pattern(), oneOf(steps, "kill"));
        meanings.put(name, isOfLoad ? oneOf(loads, "kv") : oneOf(names, "main"));
        meanings.put(Names.NODE.pattern(), "n[1-3]");
        meanings.put("[a-z]+\\.[a-z_]+", stateChanges());
        meanings.put(Names.SETTING.pattern(), setting()[0].replace(".", "\\."));
        boolean isLatency =
                List.of(Quantities.LATENCY.name(), Quantities.DELAY.name()).contains(type.name());
        meanings.put(
                Quantities.DURATION.pattern(),
                isLatency ? "(0ms|1ms|3ms|10ms|50ms|200ms)" : "(100ms|500ms|1s|2s|3s|5s|1500ms)");
        meanings.put("[0-9]+(\\.[0-9]+)?/s", "(0\\.5|3|20|50)/s");
        return meanings;
    }

    private static String stateChanges() {
        List<String> kinds = new ArrayList<>();
        for (Coverage.Word word : Coverage.Word.values()) {
            kinds.add(word.stateChange().replace(".", "\\."));
        }
        return "(" + String.join("|", kinds) + ")";
    }

    private static String oneOf(List<String> words, String otherwise) {
        String all = words.isEmpty() ? otherwise : String.join("|", words);
        return "(" + all.replace(".", "\\.") + ")";
    }

    private String one(List<String> words) {
        return words.get(random.nextInt(words.size()));
    }
}
