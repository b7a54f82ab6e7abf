package io.biplane.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;

import com.tngtech.archunit.core.domain.JavaClass;

import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.trace.TraceNames;
import io.biplane.kernel.wire.WireCodec;
import io.biplane.testbed.wire.ClusterWire;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What goes from one host to another is a message with a codec; {@code docs/reference/wire.md}
 * lists them. The compiler holds {@code Transport.send} to that, these rules the rest.
 */
class WireMessagesTest {
    private static final Path PAGE = Path.of("../../docs/reference/wire.md");

    private static List<Class<?>> messages() {
        List<Class<?>> messages = new ArrayList<>();
        for (JavaClass type : MainClasses.written()) {
            if (type.isAssignableTo(WireMessage.class) && !type.isInterface()) {
                messages.add(MainClasses.load(type));
            }
        }
        assertThat(messages).hasSizeGreaterThan(30);
        return messages;
    }

    @Test
    void every_message_between_hosts_has_a_codec() {
        assertThat(messages().stream()
                        .filter(type -> ClusterWire.CODECS.of(type).isEmpty())
                        .map(Class::getName))
                .as("messages without a codec")
                .isEmpty();
    }

    /** Whoever is told something across hosts must be told a message with a codec. */
    @Test
    void every_answer_to_another_host_is_a_message_with_a_codec() {
        List<String> wrong = new ArrayList<>();
        for (Class<?> type : messages()) {
            if (type.isRecord()) {
                for (RecordComponent component : type.getRecordComponents()) {
                    if (component.getType() == ActorRef.class
                            && !canBeSent(component.getGenericType())) {
                        wrong.add(type.getName() + "." + component.getName());
                    }
                }
            }
        }
        assertThat(wrong)
                .as("references that take nothing another host can send")
                .isEmpty();
    }

    private static boolean canBeSent(Type ref) {
        Class<?> told = (Class<?>) ((ParameterizedType) ref).getActualTypeArguments()[0];
        return WireMessage.class.isAssignableFrom(told)
                || told.isSealed()
                        && Arrays.stream(told.getPermittedSubclasses())
                                .anyMatch(WireMessage.class::isAssignableFrom);
    }

    @Test
    void the_page_lists_the_messages() throws IOException {
        String page = page();
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(PAGE, page);
        }
        assertThat(Boolean.getBoolean("golden.rewrite"))
                .as("rewritten; read the difference: a number that changes breaks older builds")
                .isFalse();
        assertThat(Files.readString(PAGE)).as("docs/reference/wire.md").isEqualTo(page);
    }

    private static String page() {
        StringBuilder page = new StringBuilder("""
                # Messages between hosts

                What one host says to another travels as a frame: its length, a checksum, whom it is for, the message's type number and format version, and
                its fields. Sizes, and with them bandwidth and the CPU time of sending, are those of the frames. A simulation makes the bytes themselves only
                when they are looked at (`SimulationBuilder.wireCheck`); the digest of a run is the same with and without.

                A type number belongs to one message for ever. New fields go to the end, where older builds skip them; any other change takes the next format
                version, which older builds refuse. This page is generated (`-Dgolden.rewrite=true`).

                | type | message | format | fields |
                | ---: | --- | ---: | --- |
                """);
        for (WireCodec<?> codec : ClusterWire.CODECS.all()) {
            page.append("| %d | `%s` | %d | %s |\n"
                    .formatted(
                            codec.type(),
                            TraceNames.of(codec.messageClass()),
                            codec.version(),
                            fields(codec.messageClass())));
        }
        return page.toString();
    }

    private static String fields(Class<?> type) {
        return type.isRecord()
                ? Arrays.stream(type.getRecordComponents())
                        .map(RecordComponent::getName)
                        .collect(Collectors.joining(", "))
                : "";
    }
}
