package io.biplane.scenario.language.grammar;

import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.Shape;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.Sizes;
import io.biplane.scenario.model.PreloadSpec.TableSize;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The value of {@code data}: one size, or a size for each of some tables. */
@NullMarked
public final class DataShape implements Shape<DataShape.Data> {
    private static final MapShape<String, Long> TABLES = new MapShape<>(Names.TEXT, Sizes.DATA, 1);

    /** @param bytes in all */
    public record Data(long bytes, List<TableSize> tables) {}

    @Override
    public Optional<Data> read(Tree tree, ReadContext context) {
        if (!(tree instanceof Tree.Mapping)) {
            return Sizes.DATA.read(tree, context).map(bytes -> new Data(bytes, List.of()));
        }
        List<TableSize> tables = TABLES.read(tree, context).orElse(List.of()).stream()
                .map(table -> new TableSize(table.key(), table.value(), table.position()))
                .toList();
        long bytes = tables.stream().mapToLong(TableSize::bytes).sum();
        if (bytes > Sizes.DATA_BYTES_MAX) {
            return context.mistake(
                    tree.position(),
                    "the tables have " + Sizes.print(bytes) + " together",
                    "a virtual cluster's 'data' is from 1MB to 10TB");
        }
        return tables.isEmpty() ? context.silently() : Optional.of(new Data(bytes, tables));
    }

    @Override
    public Data sample() {
        return new Data(Sizes.DATA.sample(), List.of());
    }

    @Override
    public String describe() {
        return Sizes.DATA.describe() + ", or a mapping from tables to such sizes";
    }

    @Override
    public Map<String, Object> schema(Map<String, Object> definitions) {
        return Shape.object(
                "anyOf", List.of(Sizes.DATA.schema(definitions), TABLES.schema(definitions)));
    }
}
