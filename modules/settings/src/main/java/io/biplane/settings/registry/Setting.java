package io.biplane.settings.registry;

import java.time.Duration;
import java.util.function.Function;

/**
 * A cluster setting that the simulation acts on, with the type of its value. Declared as a constant
 * of the class that works by it; {@code docs/reference/settings.md} lists all there are.
 *
 * <p>A handle is bound to the registry's row of that name when its class is loaded, and fails then
 * when there is no such row, or when type or scope are others. A test loads them all, so that such
 * a mistake fails the build.
 *
 * @param <T> an immutable type
 */
public final class Setting<T> {
    private final SettingDefinition definition;
    private final Function<String, T> reader;
    /** The text read last; most settings keep theirs for a whole run. Any thread may replace it. */
    private Read<T> latest = new Read<>(null, null);

    private record Read<T>(String text, T value) {}

    private Setting(SettingDefinition definition, Function<String, T> reader) {
        this.definition = definition;
        this.reader = reader;
    }

    private static <T> Setting<T> bind(
            String name, SettingScope scope, SettingType type, Function<String, T> reader) {
        SettingDefinition row = SettingsRegistry.instance()
                .find(name)
                .filter(found -> found.name().equals(name))
                .orElseThrow(() -> new IllegalStateException(
                        "no cluster setting is called " + name + " today"));
        if (row.type() != type || row.scope() != scope) {
            throw new IllegalStateException("setting " + name + " is " + row.scope() + " of type "
                    + row.type() + ", not " + scope + " of type " + type);
        }
        return new Setting<>(row, reader);
    }

    public static Setting<Boolean> bool(String name, SettingScope scope) {
        return bind(name, scope, SettingType.BOOLEAN, SettingText::bool);
    }

    public static Setting<Duration> duration(String name, SettingScope scope) {
        return bind(
                name,
                scope,
                SettingType.DURATION,
                text -> Duration.ofNanos(SettingText.durationNanos(text)));
    }

    public static Setting<ByteSize> bytes(String name, SettingScope scope) {
        return bind(
                name, scope, SettingType.BYTE_SIZE, text -> new ByteSize(SettingText.bytes(text)));
    }

    public static Setting<Long> integer(String name, SettingScope scope) {
        return bind(name, scope, SettingType.INTEGER, Long::valueOf);
    }

    public static Setting<Double> fraction(String name, SettingScope scope) {
        return bind(name, scope, SettingType.FLOAT, Double::valueOf);
    }

    public static Setting<String> text(String name, SettingScope scope) {
        return bind(name, scope, SettingType.STRING, text -> text);
    }

    /** A setting whose value is a word of a list. */
    public static Setting<String> word(String name, SettingScope scope) {
        return bind(name, scope, SettingType.ENUMERATION, text -> text);
    }

    /** A setting whose value is a cluster version, as text. */
    public static Setting<String> version(String name, SettingScope scope) {
        return bind(name, scope, SettingType.VERSION, text -> text);
    }

    public String name() {
        return definition.name();
    }

    /** The value that counts in a snapshot. */
    public T in(SettingsSnapshot snapshot) {
        String text = snapshot.value(definition);
        Read<T> read = latest;
        if (!text.equals(read.text())) {
            read = new Read<>(text, reader.apply(text));
            latest = read;
        }
        return read.value();
    }

    @Override
    public String toString() {
        return definition.name();
    }
}
