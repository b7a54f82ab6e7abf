package io.biplane.kv.feed;

import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingNames;
import io.biplane.settings.registry.SettingScope;

/** The rangefeed settings that both ranges and consumers read. */
public final class FeedSettings {
    public static final Setting<Boolean> ENABLED =
            Setting.bool(SettingNames.RANGEFEED, SettingScope.SYSTEM_VISIBLE);

    private FeedSettings() {}
}
