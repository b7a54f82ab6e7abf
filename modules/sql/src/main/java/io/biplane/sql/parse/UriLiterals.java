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
            "(?is)(backup|restore|import|export) .*|show backups?|(create|alter) (external|schedule|backup|changefeed)");

    private UriLiterals() {}

    public static String redact(String sql) {
        if (UriCredentials.redact(sql).equals(sql)) {
            return sql;
        }
        CharStream text = CharStreams.fromString(sql);
        BiplaneSqlLexer lexer = new BiplaneSqlLexer(text);
        lexer.removeErrorListeners();
        StringBuilder redacted = new StringBuilder();
        List<String> head = new ArrayList<>();
        int start = 0;
        Token token;
        do {
            token = lexer.nextToken();
            if (token.getType() == BiplaneSqlLexer.SEMICOLON || token.getType() == Token.EOF) {
                String statement = text.getText(Interval.of(start, token.getStartIndex() - 1));
                boolean takesUri = TAKES_URI.matcher(String.join(" ", head)).matches();
                redacted.append(takesUri ? UriCredentials.redact(statement) : statement);
                start = token.getStartIndex();
                head.clear();
            } else if (head.size() < 2 && token.getChannel() == Token.DEFAULT_CHANNEL) {
                head.add(token.getText());
            }
        } while (token.getType() != Token.EOF);
        return redacted.toString();
    }
}
