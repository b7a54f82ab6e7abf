package io.biplane.recovery.collection;

import io.biplane.settings.registry.Setting;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.context.ServerView;

/** The settings by which an administrator turns statements off. */
public final class Features {

    private Features() {}

    /**
     * Fails with 57000 if the setting is off. Source: CockroachDB {@code featureflag.CheckEnabled}.
     */
    public static void require(Setting<Boolean> isEnabled, String statement, ServerView server) {
        if (!isEnabled.in(server.settings())) {
            throw SqlError.of(
                            SqlState.OPERATOR_INTERVENTION,
                            "feature " + statement + " was disabled by the database administrator")
                    .hint("SET CLUSTER SETTING " + isEnabled + " = true turns it on.")
                    .toException();
        }
    }
}
