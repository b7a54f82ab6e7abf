package io.biplane.sql.parse;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.error.Unsupported;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.Locale;
import java.util.Optional;

/** Parses and prints {@code @index} and {@code @{FORCE_INDEX=index}}. */
@NullMarked
final class IndexHints {
    private IndexHints() {}

    /** The index that the hint forces; empty if there is no hint. */
    static Optional<Name> index(BiplaneSqlParser.@Nullable IndexHintContext hint) {
        if (hint == null) {
            return Optional.empty();
        }
        Optional<Name> index = Optional.ofNullable(hint.anyName()).map(Names::name);
        for (BiplaneSqlParser.HintOptionContext option : hint.hintOption()) {
            String word = option.getStart().getText().toUpperCase(Locale.ROOT);
            if (!word.equals("FORCE_INDEX")) {
                throw Unsupported.INDEX_HINT.at(Names.position(option), word).toException();
            }
            if (option.index == null || index.isPresent()) {
                throw SqlParser.syntaxError(option.getStart());
            }
            index = Optional.of(Names.name(option.index));
        }
        return index;
    }

    static String unparse(Optional<Name> index) {
        return index.map(name -> "@" + Unparser.name(name.text())).orElse("");
    }
}
