package io.biplane.sql.parse;

import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.IntStream;
import org.antlr.v4.runtime.Lexer;
import org.jspecify.annotations.NullMarked;

/** Block comments nest. A recursive lexer rule would need memory for each level. */
@NullMarked
final class BlockComments {
    private BlockComments() {}

    /** Extends the token from its opening to the end of the comment; false if there is none. */
    static boolean readToClose(Lexer lexer) {
        CharStream input = lexer.getInputStream();
        int depth = 1;
        while (depth > 0 && input.LA(1) != IntStream.EOF) {
            boolean opens = input.LA(1) == '/' && input.LA(2) == '*';
            if (opens || (input.LA(1) == '*' && input.LA(2) == '/')) {
                depth += opens ? 1 : -1;
                lexer.getInterpreter().consume(input);
            }
            lexer.getInterpreter().consume(input);
        }
        return depth == 0;
    }
}
