package io.biplane.sqlserver.pgwire.message;

import java.util.List;
import java.util.Optional;

/**
 * What a client sends once it is let in, one record a type byte. Source: PostgreSQL 15 manual
 * §55.7.
 */
public sealed interface FrontendMessage {
    /** Parts of extended queries: an error in one is followed by silence until the next Sync. */
    sealed interface Part extends FrontendMessage {}

    /** A text of any number of statements. */
    record Query(String sql) implements FrontendMessage {}

    /** @param parameterOids types of the first parameters, 0 for those to be inferred */
    record Parse(String name, String sql, List<Integer> parameterOids) implements Part {}

    /**
     * Makes a portal of a statement.
     *
     * @param parameterFormats none for text, one for all, or one each
     * @param values bytes in those formats, empty for NULL
     * @param resultFormats as {@code parameterFormats}, for the columns
     */
    record Bind(
            String portal,
            String statement,
            List<Integer> parameterFormats,
            List<Optional<byte[]>> values,
            List<Integer> resultFormats)
            implements Part {}

    /** What {@link Describe} and {@link Close} are about. */
    enum Target {
        STATEMENT,
        PORTAL
    }

    record Describe(Target target, String name) implements Part {}

    /** @param rowsMax 0 for all */
    record Execute(String portal, int rowsMax) implements Part {}

    record Close(Target target, String name) implements Part {}

    /** Wants what was answered so far. */
    enum Flush implements Part {
        INSTANCE
    }

    /** Ends the implicit transaction, and the silence after an error. */
    enum Sync implements Part {
        INSTANCE
    }

    /** The next bytes of a COPY, cut anywhere. */
    record CopyData(byte[] bytes) implements FrontendMessage {}

    enum CopyDone implements FrontendMessage {
        INSTANCE
    }

    record CopyFail(String reason) implements FrontendMessage {}

    /** An answer to a request for authentication: a password or a part of SASL. */
    record Authentication(byte[] bytes) implements FrontendMessage {}

    /** The deprecated call of one function, which is refused. */
    enum FunctionCall implements FrontendMessage {
        INSTANCE
    }

    enum Terminate implements FrontendMessage {
        INSTANCE
    }
}
