package io.biplane.sql.ast;

import io.biplane.sql.privilege.SystemPrivilege;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * {@code ALTER VIRTUAL CLUSTER spec GRANT|REVOKE CAPABILITY name [= value], …}.
 *
 * @param items none for ALL CAPABILITIES
 */
@NullMarked
public record AlterCapabilities(
        TenantSpec target, boolean isGrant, List<AlterCapabilities.Item> items)
        implements ControlStatement {
    private static final String ACTION = "alter the capabilities of";

    /** @param value as text */
    public record Item(Query.Name name, Optional<String> value) {}

    @Override
    public List<SystemPrivilege> privileges() {
        return List.of(SystemPrivilege.MANAGEVIRTUALCLUSTER);
    }

    @Override
    public String tag() {
        return "ALTER VIRTUAL CLUSTER CAPABILITY";
    }

    @Override
    public Optional<String> refusalToTenants() {
        return ControlChecks.onlySystemCan(ACTION);
    }

    @Override
    public void check() {
        ControlChecks.checkSingle(target, ACTION);
    }

    @Override
    public String text(Quoting quoting) {
        List<String> written = items.stream()
                .map(item -> quoting.name(item.name().text())
                        + item.value()
                                .map(value -> " = " + quoting.literal(value))
                                .orElse(""))
                .toList();
        return ControlChecks.ALTER + " " + ControlChecks.text(target, quoting)
                + (isGrant ? " GRANT " : " REVOKE ")
                + (items.isEmpty()
                        ? "ALL CAPABILITIES"
                        : "CAPABILITY " + String.join(", ", written));
    }

    @Override
    public <R> R accept(Handler<R> handler) {
        return handler.alterCapabilities(this);
    }
}
