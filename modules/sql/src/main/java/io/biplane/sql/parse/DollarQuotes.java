package io.biplane.sql.parse;

import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.IntStream;
import org.antlr.v4.runtime.Lexer;
import org.jspecify.annotations.NullMarked;

/** Dollar-quoted strings, whose closing tag a lexer rule cannot match. */
@NullMarked
final class DollarQuotes {
    private DollarQuotes() {}

    /** Extends the token from its opening tag to the closing one; false if there is none. */
    static boolean readToClose(Lexer lexer) {
        int[] tag = lexer.getText().codePoints().toArray();
        CharStream input = lexer.getInputStream();
        while (input.LA(1) != IntStream.EOF) {
            int matched = 0;
            while (matched < tag.length && input.LA(matched + 1) == tag[matched]) {
                matched++;
            }
            for (int i = 0; i < Math.max(1, matched); i++) {
                lexer.getInterpreter().consume(input);
            }
            if (matched == tag.length) {
                return true;
            }
        }
        return false;
    }

    /** The length of the quote that opens a string literal: a dollar tag, or one character. */
    static int quoteLength(String literal) {
        return literal.startsWith("$") ? literal.indexOf('$', 1) + 1 : 1;
    }
}
