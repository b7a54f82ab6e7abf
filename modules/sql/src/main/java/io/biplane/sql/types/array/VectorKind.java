package io.biplane.sql.types.array;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.types.Kind;

import java.util.ArrayList;
import java.util.List;

/** INT2VECTOR and OIDVECTOR: lists of numbers divided by blanks, numbered from 0. */
public final class VectorKind extends ElementsKind {
    private final Kind kind;

    public VectorKind(String name, int oid, int arrayOid, Kind element) {
        super(new Entry(name, oid, arrayOid, Category.ARRAY), element, 0);
        this.kind = element;
    }

    @Override
    public Object parse(String text) {
        List<Object> elements = new ArrayList<>();
        for (String item : text.strip().split("\\s+")) {
            if (!item.isEmpty()) {
                elements.add(kind.parse(item));
            }
        }
        if (elements.isEmpty() && !text.isBlank()) {
            throw DataErrors.invalidText(sqlName(), text);
        }
        return new SqlArray(elements);
    }

    @Override
    public String format(Object value) {
        StringBuilder text = new StringBuilder();
        for (Object item : ((SqlArray) value).elements()) {
            text.append(text.isEmpty() ? "" : " ").append(kind.format(item));
        }
        return text.toString();
    }

    @Override
    public long firstSubscript() {
        return 0;
    }
}
