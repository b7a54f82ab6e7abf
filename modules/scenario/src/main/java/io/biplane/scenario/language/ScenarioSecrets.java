package io.biplane.scenario.language;

import io.biplane.base.redact.UriCredentials;
import io.biplane.scenario.language.grammar.KeyPath;
import io.biplane.scenario.language.syntax.ScalarEditor;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeReader;
import io.biplane.scenario.script.ScriptParser;
import io.biplane.scenario.script.SqlScanner;
import io.biplane.sql.parse.SecretNumbering;
import io.biplane.sql.parse.Secrets;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Replaces the secrets of a scenario, in its text and in the values of flags, so that it still
 * runs. They are those that {@link Secrets} knows. The data of statements is not changed.
 */
@NullMarked
public final class ScenarioSecrets {
    private static final Pattern PASSWORD_VARIABLE =
            Pattern.compile("(?i)password\\s+'?:(" + ScriptParser.NAME + ")");
    private static final Pattern VARIABLE =
            Pattern.compile("\\w://[^\\s']*+|(?:(?<!:):|\\$\\{)(" + ScriptParser.NAME + ")");
    private static final Pattern SHOWS_SETTING = Pattern.compile(
            "(?i)(?:^|;)\\s*+SHOW\\s+CLUSTER\\s+SETTING\\s+([^\\s;]+)[^;]*+;?\\s*$");

    /** Other statements of a file may be valid although they do not parse as they are written. */
    private static final Pattern TAKES_SECRET = Pattern.compile(
            "(?i)(?:backup|restore|import|export|show\\s+backups?|(?:create|alter)\\s+"
                    + "(?:user|role|backup|schedule|changefeed|subscription|server))\\b");

    private static final Pattern COMMENT = Pattern.compile("#.*");

    private final Secrets.Substitutes substitutes;

    /** The scenario in which paths are looked up. */
    private final Tree file;

    /** The variables that scripts use as passwords. */
    private final List<String> passwordVariables;

    /** Replaced scalars and values of settings. Expectations may repeat them. */
    private final Map<String, String> replaced = new LinkedHashMap<>();

    /** Where a value stands: its keys, and the text of each key beside the last. */
    private record Place(List<String> keys, Function<String, Optional<String>> beside) {
        String key(int fromEnd) {
            return fromEnd < keys.size() ? keys.get(keys.size() - 1 - fromEnd) : "";
        }

        boolean isUnder(String topKey) {
            return !keys.isEmpty() && keys.getFirst().equals(topKey);
        }
    }

    ScenarioSecrets(String text, Tree file, Secrets.Substitutes given) {
        this.file = file;
        this.passwordVariables = PASSWORD_VARIABLE
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
        this.substitutes = new Secrets.Substitutes(
                given.password(),
                given.sourcePassword(),
                value -> replaced.computeIfAbsent(value, given.setting()),
                given.credential());
    }

    /** The text of a valid scenario with numbered stand-ins. */
    public static String withStandIns(String text) {
        SecretNumbering numbering = new SecretNumbering();
        numbering.begin("", text);
        return replace(text, numbering.substitutes());
    }

    /** The text of a valid scenario with other substitutes. A lesson in it is not changed. */
    public static String replace(String text, Secrets.Substitutes substitutes) {
        return new ScenarioSecrets(text, read(text), substitutes).inFile(text);
    }

    private static Tree read(String yaml) {
        return TreeReader.read("", yaml, new ArrayList<>()).orElseThrow();
    }

    String inFile(String text) {
        return inYaml(text, new Place(List.of(), _ -> Optional.empty()));
    }

    /** The value of a flag that sets {@code path}. */
    String inFlag(String path, String value) {
        Place place = at(KeyPath.parse(path));
        return FlagValues.isYaml(value) ? inYaml(value, place) : inScalar(value, resolved(place));
    }

    private Place at(KeyPath path) {
        return new Place(path.keys(), key -> path.beside(file, key));
    }

    private String inYaml(String yaml, Place place) {
        Tree tree = read(yaml);
        ScalarEditor editor = new ScalarEditor();
        visit(tree, place, editor::set);
        // An expectation may stand before the secret that it repeats.
        if (!replaced.isEmpty()) {
            visit(tree, place, editor::set);
        }
        return editor.edit(
                yaml,
                between -> COMMENT.matcher(between)
                        .replaceAll(comment ->
                                Matcher.quoteReplacement(Secrets.redactText(comment.group()))));
    }

    /** A key of {@code compare} or of a variant is a path from the top of the file. */
    private Place resolved(Place place) {
        int depth = place.isUnder("compare") ? 1 : place.isUnder("variants") ? 2 : -1;
        List<String> keys = place.keys();
        return depth < 0 || keys.size() <= depth
                ? place
                : at(new KeyPath(Stream.concat(
                                KeyPath.parse(keys.get(depth)).keys().stream(),
                                keys.stream().skip(depth + 1))
                        .toList()));
    }

    private void visit(Tree tree, Place written, BiConsumer<Tree.Scalar, String> edit) {
        Place place = resolved(written);
        switch (tree) {
            case Tree.Scalar scalar -> {
                String text = scalar.isEmpty() ? scalar.text() : inScalar(scalar.text(), place);
                if (!text.equals(scalar.text())) {
                    replaced.put(scalar.text(), text);
                    edit.accept(scalar, text);
                }
            }
            case Tree.Sequence list -> list.items().forEach(item -> visit(item, place, edit));
            case Tree.Mapping mapping ->
                mapping.entries().forEach(entry -> visit(entry, mapping, place, edit));
            case Tree.Broken _ -> {}
        }
    }

    private void visit(
            Tree.Entry entry, Tree.Mapping in, Place place, BiConsumer<Tree.Scalar, String> edit) {
        String key = entry.key().text();
        if (place.isUnder("expect") && !inScope(key).equals(key)) {
            edit.accept(entry.key(), inScope(key));
        }
        Place below = new Place(
                Stream.concat(place.keys().stream(), Stream.of(key)).toList(),
                other -> in.at(other)
                        .filter(Tree.Scalar.class::isInstance)
                        .map(value -> ((Tree.Scalar) value).text()));
        if (!below.isUnder(ScenarioFile.LESSON)) {
            visit(entry.value(), key.equals("one_of") ? place : below, edit);
        }
    }

    /** A scope such as {@code overall with value=…} names a compared value. */
    private String inScope(String scope) {
        String changed = scope + ",";
        for (Map.Entry<String, String> one : replaced.entrySet()) {
            changed = changed.replace("=" + one.getKey() + ",", "=" + one.getValue() + ",");
        }
        return changed.substring(0, changed.length() - 1);
    }

    private String inScalar(String text, Place place) {
        if (place.isUnder("files")) {
            return Secrets.redactComments(SqlScanner.replace(text, this::inStatementOfFile));
        }
        String key = place.key(0);
        return switch (place.key(1)) {
            case "variables" -> passwordVariables.contains(key) ? inVariable(text) : text;
            case "settings" -> inSetting(key, text);
            default ->
                switch (key) {
                    case "sql", "statement" -> inSql(text);
                    case "value" -> inSetting(place.beside().apply("setting").orElse(""), text);
                    case "into", "from", "full_backup" ->
                        UriCredentials.replaceInUri(text, substitutes.credential());
                    case "rows" -> inRow(text, place);
                    case "description" -> Secrets.redactText(text);
                    default -> text;
                };
        };
    }

    private String inSetting(String name, String value) {
        return Secrets.isSecretSetting(name) ? substitutes.setting().apply(value) : value;
    }

    /** A script may leave the quotes to the variable. */
    private String inVariable(String value) {
        return value.matches("(?s)'.*'")
                ? "'" + substitutes.password().apply(value.substring(1, value.length() - 1)) + "'"
                : substitutes.password().apply(value);
    }

    private String inSql(String sql) {
        String changed =
                Secrets.redactComments(Secrets.replace(sql, substitutes).sql());
        if (Secrets.isSecretSetting(sql)) {
            for (Map.Entry<String, String> one : replaced.entrySet()) {
                changed = changed.replace("'" + one.getKey() + "'", "'" + one.getValue() + "'");
            }
        }
        return changed;
    }

    private String inStatementOfFile(String sql) {
        boolean isWhole = TAKES_SECRET.matcher(sql).lookingAt()
                && VARIABLE.matcher(sql).results().noneMatch(found -> found.group(1) != null);
        return isWhole ? inSql(sql) : Secrets.replaceInTemplate(sql, substitutes);
    }

    /** Of all secrets, only the value of a setting can be read back. */
    private String inRow(String cell, Place place) {
        String sql = place.beside()
                .apply("statement")
                .or(() -> place.beside().apply("sql"))
                .orElse("");
        Matcher shows = SHOWS_SETTING.matcher(sql);
        if (shows.find()) {
            return inSetting(shows.group(1), cell);
        }
        return Secrets.isSecretSetting(sql) ? replaced.getOrDefault(cell, cell) : cell;
    }
}
