package io.biplane.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaField;

import io.biplane.settings.registry.ActingSettings;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingDefinition;
import io.biplane.settings.registry.SettingsRegistry;
import io.biplane.testkit.Golden;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The cluster settings that the simulation acts on are those that some class declares as a
 * {@link Setting}. From the handles come the list that {@code lint} goes by and
 * {@code docs/reference/settings.md}.
 */
class ActingSettingsTest {
    private static final int ACTING_MIN = 30;
    private static final Path LIST =
            Path.of("../settings/src/main/resources/io/biplane/settings/registry/acting.csv");
    private static final Path PAGE = Path.of("../../docs/reference/settings.md");
    private static final Path SEEN = Path.of("src/test/resources/settings-seen.csv");

    /** Class that declares it, by name. Loading a handle binds it: one that does not fit fails. */
    private static TreeMap<String, String> declared() {
        TreeMap<String, String> declared = new TreeMap<>();
        for (JavaClass type : MainClasses.written()) {
            for (JavaField field : type.getFields()) {
                if (field.getRawType().isEquivalentTo(Setting.class)) {
                    String name = handle(field).name();
                    String before = declared.put(name, type.getSimpleName());
                    assertThat(before).as("%s is declared twice", name).isNull();
                }
            }
        }
        return declared;
    }

    private static Setting<?> handle(JavaField field) {
        try {
            Field reflected = field.reflect();
            reflected.setAccessible(true);
            return (Setting<?>) reflected.get(null);
        } catch (IllegalAccessException e) {
            throw new AssertionError(field.getFullName() + " is no constant", e);
        }
    }

    /** Where the effect of a setting is seen: test class and method. */
    private static TreeMap<String, String> seen() throws IOException {
        TreeMap<String, String> seen = new TreeMap<>();
        for (String line : Files.readAllLines(SEEN)) {
            String[] cells = line.split(",");
            seen.put(cells[0], cells[1] + "#" + cells[2]);
        }
        seen.remove("setting");
        return seen;
    }

    @Test
    void lint_knows_the_settings_that_act() throws IOException {
        StringBuilder list = new StringBuilder("setting,class\n");
        declared()
                .forEach((name, type) ->
                        list.append(name).append(',').append(type).append('\n'));
        Golden.check(LIST, list.toString());
        assertThat(ActingSettings.instance().names()).hasSizeGreaterThanOrEqualTo(ACTING_MIN);
    }

    @Test
    void the_effect_of_each_is_seen_in_a_test() throws IOException {
        TreeMap<String, String> seen = seen();
        assertThat(seen.keySet()).isEqualTo(declared().keySet());
        List<Path> files = testFiles();
        for (String test : seen.values()) {
            String[] parts = test.split("#");
            assertThat(files.stream()
                            .filter(file -> file.endsWith(parts[0] + ".java"))
                            .anyMatch(file -> read(file).contains("void " + parts[1] + "(")))
                    .as("%s exists", test)
                    .isTrue();
        }
    }

    private static List<Path> testFiles() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(".."))) {
            return files.filter(
                            file -> file.toString().replace('\\', '/').contains("/src/test/java/"))
                    .filter(file -> file.toString().endsWith("Test.java"))
                    .toList();
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void the_page_lists_what_acts_and_what_the_others_wait_for() throws IOException {
        TreeMap<String, String> declared = declared();
        TreeMap<String, String> seen = seen();
        StringBuilder page = new StringBuilder("""
                # Cluster settings

                The settings on this page can be set, overridden and shown; the modelled system has others. Those in the first table affect the
                simulation; the table names the class that reads each and the test that shows its effect. `lint` and `run` print a note if a scenario sets one of the second table, and `SET` gives a NOTICE. This page is generated (`-Dgolden.rewrite=true`).

                | setting | type | default | scope | read by | tested in |
                | --- | --- | --- | --- | --- | --- |
                """);
        TreeMap<String, List<String>> waiting = new TreeMap<>();
        for (SettingDefinition setting : SettingsRegistry.instance().all()) {
            String name = setting.name();
            if (declared.containsKey(name)) {
                page.append("| `%s` | %s | %s | %s | `%s` | `%s` |\n"
                        .formatted(
                                name,
                                setting.type(),
                                setting.defaultValue(),
                                setting.scope(),
                                declared.get(name),
                                seen.getOrDefault(name, "").replaceAll("#.*", "")));
            } else {
                String mechanism = ActingSettings.instance()
                        .waitsFor(name)
                        .orElseThrow(
                                () -> new AssertionError("waiting.csv has nothing for " + name));
                waiting.computeIfAbsent(mechanism, key -> new ArrayList<>()).add("`" + name + "`");
            }
        }
        page.append(
                "\n## Settings without effect\n\n| missing mechanism | settings |\n| --- | --- |\n");
        waiting.forEach((mechanism, names) -> page.append("| ")
                .append(mechanism)
                .append(" | ")
                .append(String.join(", ", names))
                .append(" |\n"));
        Golden.check(PAGE, page.toString());
    }
}
