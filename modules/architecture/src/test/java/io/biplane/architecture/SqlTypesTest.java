package io.biplane.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An SQL type says all about itself, so that a new one is a class and a line in the registry: what
 * treats types one by one stands nowhere else.
 */
class SqlTypesTest {
    private static final String TYPES = "/io/biplane/sql/types/";
    private static final String REGISTRY = TYPES + "registry/Types.java";
    /** Having no type yet is not one of the types. */
    private static final Pattern ASKS_FOR_A_KIND =
            Pattern.compile("[!=]=\\s*Kind\\.(?!UNKNOWN\\b|Category\\b)[A-Z]");

    private static final Pattern TELLS_KINDS_APART = Pattern.compile(
            "switch \\([^{]*([kK]ind\\b|\\boid\\(\\)|\\bcategory\\(\\)|\\bsqlName\\(\\))");
    private static final Pattern KIND_CLASS =
            Pattern.compile("\\bclass (?<name>\\w+) extends (Kind|\\w+Kind)\\b");

    @Test
    void nobody_else_treats_types_one_by_one() {
        List<String> found = new ArrayList<>();
        sources().forEach((file, text) -> {
            if (!file.contains(TYPES) && text.contains("import io.biplane.sql.types.Kind;")) {
                Matcher asks = ASKS_FOR_A_KIND.matcher(text);
                Matcher tells = TELLS_KINDS_APART.matcher(text);
                if (asks.find()) {
                    found.add(file + ": " + asks.group());
                }
                if (tells.find()) {
                    found.add(file + ": " + tells.group());
                }
            }
        });
        assertThat(found)
                .as("code that asks which type a value has; make it a method of Kind")
                .isEmpty();
    }

    @Test
    void types_are_named_by_their_own_package_and_the_registry_alone() {
        TreeMap<String, String> sources = sources();
        TreeMap<String, String> folders = new TreeMap<>();
        sources.forEach((file, text) -> {
            Matcher matcher = KIND_CLASS.matcher(text);
            // What Kind itself declares is for all kinds to extend.
            boolean isKind = file.endsWith(TYPES + "Kind.java");
            while (file.contains(TYPES) && !isKind && matcher.find()) {
                folders.put(matcher.group("name"), file.substring(0, file.lastIndexOf('/')));
            }
        });
        assertThat(folders).hasSizeGreaterThan(7);
        List<String> found = new ArrayList<>();
        sources.forEach((file, text) -> folders.forEach((name, folder) -> {
            boolean isAllowed = file.endsWith(REGISTRY)
                    || file.substring(0, file.lastIndexOf('/')).equals(folder);
            if (!isAllowed
                    && text.contains(name)
                    && Pattern.compile("\\b" + name + "\\b").matcher(text).find()) {
                found.add(file + " names " + name);
            }
        }));
        assertThat(found).as("only the registry knows a type's class").isEmpty();
    }

    private static TreeMap<String, String> sources() {
        TreeMap<String, String> sources = RepositoryText.all();
        sources.keySet().removeIf(file -> !file.endsWith(".java") || !file.contains("/src/main/"));
        return sources;
    }
}
