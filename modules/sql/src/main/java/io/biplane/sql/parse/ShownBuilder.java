package io.biplane.sql.parse;

import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.UserStatement;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * The statements in brackets whose rows come from running them, rather than from a system table.
 */
@NullMarked
final class ShownBuilder {
    private ShownBuilder() {}

    /** Empty if the source is of another kind. */
    static Optional<Statement> statement(
            BiplaneSqlParser.TablePrimaryContext source, ExprBuilder exprs) {
        if (source.showFingerprints() != null) {
            return Optional.of(RangeBuilder.fingerprints(source.showFingerprints(), exprs));
        }
        if (source.showReplication() != null) {
            return Optional.of(ReplicationBuilder.show(source.showReplication()));
        }
        if (source.showUsers() != null) {
            return Optional.of(UserStatement.ShowUsers.INSTANCE);
        }
        if (source.virtualCluster() == null) {
            return Optional.empty();
        }
        if (source.virtualCluster().SHOW() == null) {
            throw SqlParser.syntaxError(source.virtualCluster().getStart());
        }
        return Optional.of(ControlBuilder.virtualCluster(source.virtualCluster()));
    }
}
