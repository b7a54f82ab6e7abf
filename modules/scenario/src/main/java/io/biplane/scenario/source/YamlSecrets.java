package io.biplane.scenario.source;

import com.fasterxml.jackson.core.io.JsonStringEncoder;

import io.biplane.sql.parse.Secrets;

import org.jspecify.annotations.NullMarked;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Applies {@link Secrets} to the YAML of a step. It works on text, because a step that is not valid
 * YAML can hold a real secret too.
 */
@NullMarked
public final class YamlSecrets {
    private static final String DOUBLE_QUOTED = "\"(?:[^\"\\\\]++|\\\\.)*+\"";

    /** A plain scalar ends before the next key. The SQL literals in it are taken whole. */
    private static final String SCALAR = DOUBLE_QUOTED
            + "|'(?:[^']++|'')*+'"
            + "|(?![\"'{\\[|>\\s])(?:'[^'\\n]*+'|,(?!\\s*+\\w++:)|[^,}\\n])++";

    /**
     * A key with its scalar, the short form of a typed step, or a quoted text, whose content is no
     * key.
     */
    private static final Pattern ENTRY = Pattern.compile(
            "(?:(?<![\\w.])\"?(?<key>statement|sql|value|[\\w.]++(?<=license|client_secret|tls_key))"
                    + "\"?:|^\\s*+sql)[ \\t]++(?<scalar>" + SCALAR + ")|" + DOUBLE_QUOTED);

    private YamlSecrets() {}

    /** A step, or a line of a file, as it may be shown. */
    public static String redact(String yaml) {
        return replace(yaml, Secrets::redact);
    }

    /** @param statement maps the SQL of the step to SQL without secrets */
    public static String replace(String yaml, UnaryOperator<String> statement) {
        StringBuilder replaced = new StringBuilder();
        int copied = 0;
        for (Matcher entry = ENTRY.matcher(yaml); entry.find(); ) {
            String scalar = entry.group("scalar");
            if (scalar != null) {
                String key = entry.group("key");
                replaced.append(Secrets.redactText(yaml.substring(copied, entry.start("scalar"))))
                        .append(
                                key == null || key.equals("sql") || key.equals("statement")
                                        ? replaceInScalar(scalar, statement)
                                        : settingValue(key.equals("value") ? yaml : key, scalar));
                copied = entry.end();
            }
        }
        return replaced + Secrets.redactText(yaml.substring(copied));
    }

    private static String settingValue(String naming, String scalar) {
        return Secrets.isSecretSetting(naming) ? "'" + Secrets.MASK + "'" : scalar;
    }

    private static String replaceInScalar(String scalar, UnaryOperator<String> statement) {
        if (scalar.startsWith("'")) {
            String sql = scalar.substring(1, scalar.length() - 1).replace("''", "'");
            return "'" + statement.apply(sql).replace("'", "''") + "'";
        }
        if (!scalar.startsWith("\"")) {
            return statement.apply(scalar);
        }
        try {
            String sql = (String) new Load(LoadSettings.builder().build()).loadFromString(scalar);
            String replaced = statement.apply(sql);
            return replaced.equals(sql)
                    ? scalar
                    : "\"" + new String(JsonStringEncoder.getInstance().quoteAsString(replaced))
                            + "\"";
        } catch (YamlEngineException invalidEscape) {
            return "\"" + statement.apply(scalar.substring(1, scalar.length() - 1)) + "\"";
        }
    }
}
