package io.biplane.testbed.tap;

import io.biplane.sqlserver.pgwire.message.MessageBody;

import java.util.Map;
import java.util.TreeMap;

/** An ErrorResponse, before redaction. Source: PostgreSQL 15 manual §55.8. */
record ServerError(String code, String message, String detail, String hint) {
    private static final String SYNTAX_ERROR = "42601";

    static ServerError of(MessageBody body) {
        Map<Character, String> fields = new TreeMap<>();
        for (int name = body.u8(); name != 0; name = body.u8()) {
            fields.put((char) name, body.text());
        }
        String code = fields.getOrDefault('C', "");
        // The token may be a literal, which is masked.
        boolean hasPlace = code.equals(SYNTAX_ERROR) && fields.containsKey('P');
        return new ServerError(
                code,
                fields.getOrDefault('M', "")
                        + (hasPlace ? " (character " + fields.get('P') + ")" : ""),
                fields.getOrDefault('D', ""),
                fields.getOrDefault('H', ""));
    }

    /**
     * Whether the statement itself is at fault, and not its connection, a conflict, an operator or
     * an earlier statement of its transaction.
     */
    boolean isRefusal() {
        return !code.matches("08...|40...|57...|25P02|55P03");
    }

    /**
     * Whether it quotes no more than the token at which parsing stopped, masked if it is a value.
     */
    boolean isAboutOneToken() {
        return code.equals(SYNTAX_ERROR) && message.startsWith("syntax error at ");
    }

    /** Whether the server does not know the syntax, a name or a feature, whatever the data. */
    boolean isOfText() {
        return code.matches("0A...|42...");
    }
}
