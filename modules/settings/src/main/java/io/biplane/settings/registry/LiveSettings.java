package io.biplane.settings.registry;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The settings that count on a node now: its control plane replaces them, others read them without
 * a message or hear of changes. All run on the node's one thread.
 */
public final class LiveSettings {
    private final List<Runnable> listeners = new ArrayList<>();
    /**
     * Values read since the last change: looking for a text each time would cost too much. For
     * look-ups only: its order is nobody's business.
     */
    private final Map<Setting<?>, Object> read = new IdentityHashMap<>();

    private SettingsSnapshot current;

    public LiveSettings(SettingsSnapshot initial) {
        this.current = initial;
    }

    public SettingsSnapshot current() {
        return current;
    }

    /** The value that counts now. */
    @SuppressWarnings("unchecked") // put there by the same setting
    public <T> T value(Setting<T> setting) {
        Object value = read.get(setting);
        if (value == null) {
            value = setting.in(current);
            read.put(setting, value);
        }
        return (T) value;
    }

    /** Replaces the settings, and tells those whose setting has another value now. */
    public void set(SettingsSnapshot next) {
        if (next == current) {
            return;
        }
        current = next;
        read.clear();
        listeners.forEach(Runnable::run);
    }

    /**
     * Calls {@code listener} with each later value that differs from the one before. It must do no
     * more than tell an actor.
     */
    public <T> void onChange(Setting<T> setting, Consumer<T> listener) {
        List<T> before = new ArrayList<>(List.of(value(setting)));
        listeners.add(() -> {
            T now = value(setting);
            if (!now.equals(before.set(0, now))) {
                listener.accept(now);
            }
        });
    }
}
