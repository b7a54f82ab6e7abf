package io.biplane.dist;

import static org.assertj.core.api.Assertions.assertThat;

import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The GitHub action as its runner carries it out: {@code action.yml} is read, its expressions are
 * replaced, its step runs in the environment that GitHub documents.
 *
 * @param folder a workspace is made in it
 */
record Action(Path folder) {
    private static final Path HOME = Path.of("action").toAbsolutePath();
    private static final Pattern EXPRESSION =
            Pattern.compile("\\$\\{\\{ (?:inputs|steps\\.run\\.outputs)\\.([a-z-]+) }}");

    /** What a step's end tells the workflow. */
    record Ended(int code, String log, Map<String, String> outputs, String summary) {}

    Path workspace() {
        return folder.resolve("workspace");
    }

    private static Map<?, ?> map(Object value) {
        return (Map<?, ?>) value;
    }

    /** The inputs of each step of a workflow that uses this action, as a test may change them. */
    static List<Map<String, String>> uses(String workflow) {
        List<Map<String, String>> found = new ArrayList<>();
        map(map(yaml(workflow)).get("jobs")).values().forEach(job -> {
            for (Object step : (Iterable<?>) map(job).get("steps")) {
                if (map(step).get("uses").toString().contains("/modules/dist/action@")) {
                    Map<String, String> with = new TreeMap<>();
                    map(map(step).get("with"))
                            .forEach((name, value) -> with.put(name.toString(), value.toString()));
                    found.add(with);
                }
            }
        });
        return found;
    }

    private static Object yaml(String text) {
        return new Load(LoadSettings.builder().build()).loadFromString(text);
    }

    private static String replaced(Object text, Map<String, String> values) {
        Matcher expression = EXPRESSION.matcher(text.toString());
        return expression.matches()
                ? Optional.ofNullable(values.get(expression.group(1))).orElse("")
                : text.toString();
    }

    /**
     * Runs it.
     *
     * @param with inputs as a workflow gives them; others have their defaults
     * @param own variables of the job
     */
    Ended run(Map<String, String> with, Map<String, String> own) throws Exception {
        Map<?, ?> action = map(yaml(Files.readString(HOME.resolve("action.yml"))));
        Map<String, String> inputs = new TreeMap<>();
        map(action.get("inputs")).forEach((name, input) -> {
            Object given = with.containsKey(name.toString())
                    ? with.get(name.toString())
                    : map(input).get("default");
            assertThat(given).as("input " + name).isNotNull();
            inputs.put(name.toString(), given.toString());
        });
        assertThat(inputs.keySet()).containsAll(with.keySet());
        Map<?, ?> step = map(
                ((Iterable<?>) map(action.get("runs")).get("steps")).iterator().next());
        assertThat(step.get("id")).as("the step that outputs name").isEqualTo("run");
        Files.createDirectories(workspace());
        Path output = Files.writeString(folder.resolve("output"), "");
        Path summary = Files.writeString(folder.resolve("summary"), "");
        Map<String, String> environment = new TreeMap<>(Map.of(
                "CI", "true",
                "GITHUB_ACTION_PATH", HOME.toString(),
                "GITHUB_OUTPUT", output.toString(),
                "GITHUB_STEP_SUMMARY", summary.toString(),
                "GITHUB_WORKSPACE", workspace().toString(),
                "JAVA_HOME", System.getProperty("java.home"),
                "PATH", System.getenv("PATH"),
                "RUNNER_TEMP", folder.resolve("temp").toString()));
        environment.putAll(own);
        map(step.get("env"))
                .forEach(
                        (name, value) -> environment.put(name.toString(), replaced(value, inputs)));
        Unpacked.Ended ended = Unpacked.run(
                folder,
                environment,
                step.get("shell").toString(),
                "-e",
                "-c",
                step.get("run").toString());
        Map<String, String> written = new TreeMap<>();
        for (String line : Files.readAllLines(output)) {
            written.put(
                    line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
        }
        Map<String, String> outputs = new TreeMap<>();
        map(action.get("outputs"))
                .forEach((name, value) ->
                        outputs.put(name.toString(), replaced(map(value).get("value"), written)));
        assertThat(outputs.keySet()).containsAll(written.keySet());
        return new Ended(ended.code(), ended.text(), outputs, Files.readString(summary));
    }
}
