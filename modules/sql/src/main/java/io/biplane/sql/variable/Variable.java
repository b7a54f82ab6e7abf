package io.biplane.sql.variable;

import org.jspecify.annotations.NullMarked;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The definition of a session variable.
 *
 * @param words what may be chosen from, for {@link VariableType#WORD}
 */
@NullMarked
record Variable(String initialValue, VariableType type, List<String> words) {
    /** @param table lines of {@code name|initial value|type|words} */
    static SortedMap<String, Variable> parse(List<String> table) {
        TreeMap<String, Variable> known = new TreeMap<>();
        for (String line : table) {
            String[] cells = line.split("\\|", -1);
            List<String> words = cells.length == 4 ? List.of(cells[3].split(",")) : List.of();
            known.put(cells[0], new Variable(cells[1], VariableType.valueOf(cells[2]), words));
        }
        return Collections.unmodifiableSortedMap(known);
    }
}
