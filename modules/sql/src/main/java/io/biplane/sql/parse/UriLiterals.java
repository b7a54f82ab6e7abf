package io.biplane.sql.parse;

import io.biplane.base.redact.UriCredentials;
import io.biplane.sql.error.SqlException;

import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.Interval;
import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes the credentials from the URIs of a script. Those of storage are replaced, which has no
 * effect because they are ignored. The password of a replication URI is replaced. Other statements
 * are unchanged: a URI in them is a user's data.
 *
 * <p>It works on tokens, because a statement that does not parse can hold real credentials too.
 */
@NullMarked
final class UriLiterals {
    /** The first two words of the statements that take a URI, supported or not. */
    private static final Pattern TAKES_URI = Pattern.compile(
            "(?is)(backup|restore|import|export) .*|(create|alter) (external|schedule|backup|changefeed|virtual|tenant)");

    /** Two words anywhere, as in CockroachDB's {@code SELECT * FROM [SHOW BACKUP …]}. */
    private static final Pattern ANYWHERE = Pattern.compile("(?i)show backups?|replication of");

    /** Only scripts with one of these are split into tokens. */
    private static final Pattern MAY_HAVE_URI =
            Pattern.compile("(?i)://|\\?\\w++=|replication|external");

    /**
     * The password ends at the last {@code @} before the host. One with an unencoded slash,
     * question mark or hash has no such end, and reaches to the last {@code @} of all.
     */
    private static final Pattern SOURCE_URI = Pattern.compile(
            "(?is)(?<scheme>\\s*+postgres(?:ql)?://)"
                    + "(?:(?<user>[^:/?@]*+:)(?<password>[^/?#]+(?=@[\\w.:\\[\\]-]++(?:[/?]|$))|.+(?=@)))?(?<rest>.*)");

    private static final Pattern PASSWORD_PARAMETER = Pattern.compile("(?s)([?&]password=)(.+)");

    /** {@code user:password@host} or libpq's {@code password=…}. The server rejects both. */
    private static final Pattern WITHOUT_SCHEME =
            Pattern.compile("(?is)(?!.*://)(?:[^:]*+:.*@|.*password\\s*+=).*");

    private UriLiterals() {}

    static Secrets.Replaced replace(String sql, Secrets.Substitutes substitute) {
        if (!MAY_HAVE_URI.matcher(sql).find()) {
            return new Secrets.Replaced(sql, false);
        }
        CharStream text = CharStreams.fromString(sql);
        BiplaneSqlLexer lexer = new BiplaneSqlLexer(text);
        lexer.removeErrorListeners();
        StringBuilder replaced = new StringBuilder();
        List<Token> tokens = new ArrayList<>();
        boolean hasParameter = false;
        int start = 0;
        Token token;
        do {
            token = lexer.nextToken();
            if (token.getType() == BiplaneSqlLexer.SEMICOLON || token.getType() == Token.EOF) {
                Interval statement = Interval.of(start, token.getStartIndex() - 1);
                boolean takesUri = takesUri(tokens);
                replaced.append(
                        takesUri
                                ? replace(text, statement, tokens, substitute)
                                : text.getText(statement));
                hasParameter |= takesUri && hasUriParameter(tokens);
                start = token.getStartIndex();
                tokens.clear();
            } else if (token.getChannel() == Token.DEFAULT_CHANNEL) {
                tokens.add(token);
            }
        } while (token.getType() != Token.EOF);
        return new Secrets.Replaced(replaced.toString(), hasParameter);
    }

    private static String replace(
            CharStream text,
            Interval statement,
            List<Token> tokens,
            Secrets.Substitutes substitute) {
        StringBuilder replaced = new StringBuilder();
        int copied = statement.a;
        for (int i = 1; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            boolean isSource = precedesUri(tokens.get(i - 1));
            Optional<String> uri =
                    value(token).flatMap(written -> withoutPassword(written, isSource, substitute));
            if (uri.isPresent()) {
                String value = uri.get();
                replaced.append(UriCredentials.replace(
                                text.getText(Interval.of(copied, token.getStartIndex() - 1)),
                                substitute.credential()))
                        .append("'" + value.replace("'", "''") + "'");
                copied = token.getStopIndex() + 1;
            }
        }
        return replaced
                + UriCredentials.replace(
                        text.getText(Interval.of(copied, statement.b)), substitute.credential());
    }

    /** Empty if the literal is no URI, and no attempt at one. */
    private static Optional<String> withoutPassword(
            String written, boolean isSource, Secrets.Substitutes substitute) {
        Matcher uri = SOURCE_URI.matcher(written);
        if (uri.matches()) {
            return Optional.of(sourceUri(uri, substitute));
        }
        if (isSource && WITHOUT_SCHEME.matcher(written).matches()) {
            return Optional.of("(redacted)");
        }
        // In the script's text, a closing dollar quote would count as a part of the credential.
        return Optional.of(written)
                .filter(storage -> storage.contains("?") || storage.contains("://"))
                .map(storage -> UriCredentials.replaceInUri(storage, substitute.credential()));
    }

    private static boolean precedesUri(Token token) {
        return token.getType() == BiplaneSqlLexer.ON || token.getType() == BiplaneSqlLexer.AS;
    }

    private static String sourceUri(Matcher parts, Secrets.Substitutes substitute) {
        StringBuilder uri = new StringBuilder(parts.group("scheme"));
        if (parts.group("password") != null) {
            uri.append(parts.group("user"))
                    .append(substitute.sourcePassword().apply(parts.group("password")));
        }
        for (String piece : parts.group("rest").split("(?=[?&])", -1)) {
            Matcher password = PASSWORD_PARAMETER.matcher(piece);
            // In a query, a plus sign stands for a space, and a slash needs no encoding.
            uri.append(
                    password.matches()
                            ? password.group(1)
                                    + substitute
                                            .sourcePassword()
                                            .apply(password.group(2)
                                                    .replace("+", "%20")
                                                    .replace("/", "%2F"))
                            : UriCredentials.replaceParameters(piece, substitute.credential()));
        }
        return uri.toString();
    }

    /** The value of a well-formed string literal. */
    static Optional<String> value(Token token) {
        try {
            return PasswordLiterals.isString(token.getType())
                    ? Optional.of(Names.string(token))
                    : Optional.empty();
        } catch (SqlException invalidEscape) {
            return Optional.empty();
        }
    }

    private static boolean takesUri(List<Token> tokens) {
        for (int i = 1; i < tokens.size(); i++) {
            String pair = tokens.get(i - 1).getText() + " " + tokens.get(i).getText();
            if (i == 1 && TAKES_URI.matcher(pair).matches()
                    || ANYWHERE.matcher(pair).matches()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether a placeholder stands for the URI of a source or connection. The parser rejects it.
     */
    private static boolean hasUriParameter(List<Token> tokens) {
        for (int i = 1; i < tokens.size(); i++) {
            if (tokens.get(i).getType() == BiplaneSqlLexer.PLACEHOLDER
                    && precedesUri(tokens.get(i - 1))) {
                return true;
            }
        }
        return false;
    }
}
