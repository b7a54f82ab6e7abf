package io.biplane.scenario.language.grammar;

import io.biplane.scenario.language.schema.Drawable;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.ListShape;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.schema.Shape;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.types.ActorText;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.language.types.Sizes;
import io.biplane.scenario.language.types.TargetText;
import io.biplane.scenario.timeline.AdminVerb.Decommission.Checks;
import io.biplane.scenario.timeline.CommonKeys;
import io.biplane.scenario.timeline.Declared;
import io.biplane.scenario.timeline.Form;
import io.biplane.scenario.timeline.Key;
import io.biplane.scenario.timeline.MachineFault.DamageDisk;
import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a verb is written.
 *
 * @param type its record
 * @param facts those of its record
 * @param section its keys and its text
 */
public record VerbShape(Class<? extends Verb> type, VerbFacts facts, SectionShape section) {
    /** Each new component would parse its annotations again, for each step of each seed. */
    private static final ClassValue<List<RecordComponent>> PARTS = new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
            return List.of(type.getRecordComponents());
        }
    };

    /** As a record declares it. If no other key is required, the first may stand for the whole. */
    static VerbShape of(Class<? extends Verb> type) {
        VerbFacts facts = VerbFacts.of(type);
        List<SchemaKey<?>> keys = keys(type).toList();
        boolean isShort = !facts.traits().contains(VerbFacts.Trait.NO_SHORTHAND)
                && keys.stream()
                        .skip(1)
                        .noneMatch(key -> key.presence() == SchemaKey.Presence.REQUIRED);
        Optional<SchemaKey<?>> shorthand = keys.stream().findFirst().filter(_ -> isShort);
        String doc = type.getAnnotation(Declared.class).doc();
        return new VerbShape(
                type, facts, new SectionShape(facts.word(), doc, keys, List.of(), shorthand));
    }

    /** The components of a record. */
    public static List<RecordComponent> partsOf(Class<?> type) {
        return PARTS.get(type);
    }

    /** The key of a component; empty if it is a record of several keys. */
    public static Optional<Key> keyOf(RecordComponent part) {
        return Optional.ofNullable(part.getAnnotation(Key.class))
                .or(() -> partsOf(CommonKeys.class).stream()
                        .filter(common -> common.getName().equals(part.getName()))
                        .findFirst()
                        .map(common -> common.getAnnotation(Key.class)));
    }

    private static Stream<SchemaKey<?>> keys(Class<?> type) {
        if (!type.isRecord()) {
            throw new IllegalStateException(
                    "a verb has a component of " + type + " without a @Key");
        }
        return partsOf(type).stream()
                .flatMap(part -> keyOf(part)
                        .map(key -> Stream.<SchemaKey<?>>of(written(key, part.getType())))
                        .orElseGet(() -> keys(part.getType())));
    }

    private static SchemaKey<?> written(Key key, Class<?> type) {
        Shape<?> plain = shape(key.form());
        Shape<?> shape = key.isDrawn() ? new Drawable<>((ScalarType<?>) plain) : plain;
        if (!key.otherwise().isEmpty()) {
            return SchemaKey.defaulted(key.name(), shape, key.otherwise(), key.doc());
        }
        return type == Optional.class
                ? SchemaKey.optional(key.name(), shape, key.doc())
                : SchemaKey.required(key.name(), shape, key.doc());
    }

    private static Shape<?> shape(Form form) {
        return switch (form) {
            case NODE, SPARE -> TargetText.TARGET;
            case NODES, SPARES, LINK_ENDS, OTHER_SIDE ->
                ListShape.oneOrMore(new Drawable<>(TargetText.TARGET));
            case SIDES -> ListShape.of(shape(Form.LINK_ENDS), 2);
            case CLIENTS_SIDE -> TargetText.CLIENTS;
            case ACTOR -> ActorText.ACTOR;
            case VIRTUAL_CLUSTER, NEIGHBOUR -> Names.VIRTUAL_CLUSTER;
            case NAME, LOAD, STREAM -> Names.NAME_TYPE;
            case LOADS -> ListShape.oneOrMore(Names.NAME_TYPE);
            case DNS_TTL -> StreamKeys.MOVING_CLIENTS;
            case FAILOVER_TIME -> StreamKeys.FAILOVER_TIME;
            case ROWS -> ListShape.of(ListShape.oneOrMore(new Cell()), 0);
            case RANGE -> TargetText.RANGE;
            case TABLE -> TargetText.TABLE;
            case STEP_ID -> Names.STEP_ID;
            case TEXT -> Names.TEXT;
            case BOOLEAN -> Names.BOOLEAN;
            case SETTING -> Names.SETTING;
            case VERSION -> Names.VERSION;
            case REFUSAL -> Names.REFUSAL;
            case DURATION -> Quantities.DURATION;
            case SIGNED_DURATION -> Quantities.SIGNED_DURATION;
            case DELAY -> Quantities.DELAY;
            case LATENCY -> Quantities.LATENCY;
            case SHARE -> Quantities.SHARE;
            case FACTOR -> Quantities.FACTOR;
            case PPM -> Quantities.PPM;
            case BANDWIDTH -> Sizes.BANDWIDTH;

            case CORES -> Quantities.count("lost_cores", 1, 255);
            case CHECKS -> oneOf("decommission-checks", "kind of checks", Checks.values());
            case STORE -> oneOf("store", "store of a disk", DamageDisk.Store.values());
            case DAMAGE -> oneOf("damage", "damage", DamageDisk.Damage.values());
        };
    }

    private static <E extends Enum<E>> Shape<E> oneOf(String name, String what, E[] values) {
        return ScalarType.oneOf(name, what, Names.wordsOf(values));
    }

    /** The word in the language. */
    public String word() {
        return facts.word();
    }

    /** One of its keys; {@code T} is what the key's form reads. */
    @SuppressWarnings("unchecked")
    public <T> SchemaKey<T> key(String name) {
        return (SchemaKey<T>) section.keys().stream()
                .filter(key -> key.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The key of a step under which it stands. */
    public SchemaKey<Fields> inStep() {
        return SchemaKey.optional(word(), section, section.doc());
    }

    /** What a written step has for the first key, by name or in short; empty without this verb. */
    public Optional<Tree> firstIn(Tree step) {
        return step.at(word())
                .map(what -> what.at(section.keys().getFirst().name()).orElse(what));
    }
}
