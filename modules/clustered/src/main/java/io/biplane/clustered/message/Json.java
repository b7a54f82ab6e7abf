package io.biplane.clustered.message;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import com.fasterxml.jackson.databind.jsontype.PolymorphicTypeValidator;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Records as JSON, component by component. Where a component's type is an interface of Biplane's,
 * the class stands beside it; no other class can be named.
 */
public final class Json {
    private static final String OURS = "io.biplane.";

    private static final PolymorphicTypeValidator ALLOWED =
            BasicPolymorphicTypeValidator.builder().allowIfSubType(OURS).build();

    private static final ObjectMapper MAPPER = mapper();

    private Json() {}

    static ObjectMapper mapper(Module... more) {
        JsonMapper.Builder builder = JsonMapper.builder()
                .addModule(new Jdk8Module())
                .visibility(PropertyAccessor.GETTER, JsonAutoDetect.Visibility.NONE)
                .visibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
                .visibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)
                .setDefaultTyping(new NamedClasses()
                        .init(JsonTypeInfo.Id.CLASS, null)
                        .inclusion(JsonTypeInfo.As.WRAPPER_ARRAY));
        for (Module module : more) {
            builder.addModule(module);
        }
        return builder.build();
    }

    /** A record on one line. */
    public static String write(Record record) {
        try {
            return MAPPER.writeValueAsString(record);
        } catch (JsonProcessingException impossible) {
            throw new IllegalArgumentException("a record that is no JSON", impossible);
        }
    }

    /**
     * The record of a line.
     *
     * @throws IllegalArgumentException when it holds none, such as half of one
     */
    public static <T extends Record> T read(String line, Class<T> type) {
        try {
            return MAPPER.readValue(line, type);
        } catch (JsonProcessingException damaged) {
            throw new IllegalArgumentException(
                    "no " + type.getSimpleName() + ": " + damaged.getOriginalMessage(), damaged);
        }
    }

    /** The same of a line that may be damaged; empty then. */
    public static <T extends Record> Optional<T> readIfWhole(String line, Class<T> type) {
        try {
            return Optional.ofNullable(read(line, type));
        } catch (IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    /**
     * Lines of a file to which runs were added one by one, without a last one that was not written
     * to its end, as when the process was killed.
     */
    public static List<String> wholeLines(Path file) throws IOException {
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    }

    private static final class NamedClasses extends ObjectMapper.DefaultTypeResolverBuilder {
        private static final long serialVersionUID = 1;

        NamedClasses() {
            super(ObjectMapper.DefaultTyping.OBJECT_AND_NON_CONCRETE, ALLOWED);
        }

        @Override
        public boolean useForType(JavaType type) {
            return type.isInterface() && type.getRawClass().getName().startsWith(OURS);
        }
    }
}
