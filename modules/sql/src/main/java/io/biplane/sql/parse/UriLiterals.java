package io.biplane.sql.parse;

import io.biplane.base.redact.UriCredentials;

import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.Interval;
import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Redacts the credentials in the storage URIs of a script. The statements keep their effect,
 * because credentials are ignored. Other statements are unchanged: a URI in them is a user's data.
 *
 * <p>It works on tokens, because a statement that does not parse can hold real credentials too.
 */
@NullMarked
public final class UriLiterals {
    /** The first two words of the statements that take a storage URI, supported or not. */
    private static final Pattern TAKES_URI = Pattern.compile(
            "(?is)(backup|restore|import|export) .*|(create|alter) (external|schedule|backup|changefeed)");

    /** Two words anywhere, as in CockroachDB's {@code SELECT * FROM [SHOW BACKUP …]}. */
    private static final Pattern SHOWS_BACKUP = Pattern.compile("(?i)show backups?");

    private UriLiterals() {}

    public static String redact(String sql) {
        if (UriCredentials.redact(sql).equals(sql)) {
            return sql;
        }
        CharStream text = CharStreams.fromString(sql);
        BiplaneSqlLexer lexer = new BiplaneSqlLexer(text);
        lexer.removeErrorListeners();
        StringBuilder redacted = new StringBuilder();
        List<String> words = new ArrayList<>();
        int start = 0;
        Token token;
        do {
            token = lexer.nextToken();
            if (token.getType() == BiplaneSqlLexer.SEMICOLON || token.getType() == Token.EOF) {
                String statement = text.getText(Interval.of(start, token.getStartIndex() - 1));
                redacted.append(takesUri(words) ? UriCredentials.redact(statement) : statement);
                start = token.getStartIndex();
                words.clear();
            } else if (token.getChannel() == Token.DEFAULT_CHANNEL) {
                words.add(token.getText());
            }
        } while (token.getType() != Token.EOF);
        return redacted.toString();
    }

    private static boolean takesUri(List<String> words) {
        for (int i = 1; i < words.size(); i++) {
            String pair = words.get(i - 1) + " " + words.get(i);
            if (i == 1 && TAKES_URI.matcher(pair).matches()
                    || SHOWS_BACKUP.matcher(pair).matches()) {
                return true;
            }
        }
        return false;
    }
}
