package io.biplane.sqlserver.change;

import io.biplane.base.id.TenantId;
import io.biplane.kernel.trace.Measurement;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.SettingsSnapshot;

import java.util.SortedMap;

/**
 * A SQL server has read its settings, or heard what the system virtual cluster imposes.
 *
 * @param name of its virtual cluster
 * @param own values of its own rows, by name; not to be changed
 * @param operator what is imposed
 * @param live what the server works by from now on
 */
public record SettingsKnown(
        TenantId tenant,
        String name,
        SortedMap<String, String> own,
        SettingsSnapshot.OperatorSettings operator,
        LiveSettings live)
        implements Measurement {}
