package io.biplane.scenario.language.syntax;

import io.biplane.scenario.source.SourcePosition;

import org.jspecify.annotations.NullMarked;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Changes scalars in the text of a YAML document. All other lines keep their numbers. */
@NullMarked
public final class ScalarEditor {
    /** The new values, by line and column. */
    private final Map<String, String> values = new TreeMap<>();

    /** Gives a new value to a scalar that {@link TreeReader} has read from the text. */
    public void set(Tree.Scalar scalar, String value) {
        SourcePosition at = scalar.position();
        values.put(at.line() + ":" + at.column(), value);
    }

    /** @param between maps the text between scalars, which holds the comments */
    public String edit(String text, UnaryOperator<String> between) {
        if (values.isEmpty() && between.apply(text).equals(text)) {
            return text;
        }
        int[] points = text.codePoints().toArray();
        LoadSettings settings =
                LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build();
        StringBuilder edited = new StringBuilder();
        int copied = 0;
        for (Event event : new Parse(settings).parseString(text)) {
            if (event instanceof ScalarEvent scalar) {
                Mark start = scalar.getStartMark().orElseThrow();
                int end = scalar.getEndMark().orElseThrow().getIndex();
                String old = new String(points, start.getIndex(), end - start.getIndex());
                String value = values.get((start.getLine() + 1) + ":" + (start.getColumn() + 1));
                edited.append(between.apply(new String(points, copied, start.getIndex() - copied)))
                        .append(value == null ? old : written(scalar, old, value));
                copied = end;
            }
        }
        return edited + between.apply(new String(points, copied, points.length - copied));
    }

    private static String written(ScalarEvent scalar, String old, String value) {
        String content = old.stripTrailing();
        String lastLine = content.substring(content.lastIndexOf('\n') + 1);
        String indent = lastLine.replaceFirst("(?s)[^ ].*", "");
        int breaks = (int) content.lines().count() - 1;
        String written;
        if (scalar.isLiteral() && TreeWriter.fitsBlock(value)) {
            String ownLastLine =
                    scalar.getValue().stripTrailing().lines().toList().getLast();
            written = content.lines().findFirst().orElseThrow() + "\n"
                    + value.indent(lastLine.length() - ownLastLine.length()).stripTrailing();
        } else {
            // An escaped line break adds nothing to the value.
            written =
                    scalar.getAnchor().map(name -> "&" + name.getValue() + " ").orElse("")
                            + TreeWriter.quoted(value).replaceFirst("\"$", "")
                            + ("\\\n" + indent).repeat(breaks) + "\"";
        }
        return written + old.substring(content.length());
    }
}
