package io.biplane.jdbc.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.classfile.ClassFile;
import java.nio.charset.StandardCharsets;

/** The agent on an older JDK. Alone, since it replaces a system property and standard error. */
@Isolated
class PremainTest {
    private static final String VERSION = "java.specification.version";

    @Test
    void java_8_can_load_it() throws IOException {
        try (InputStream code = Premain.class.getResourceAsStream("Premain.class")) {
            assertThat(ClassFile.of().parse(code.readAllBytes()).majorVersion())
                    .isEqualTo(ClassFile.JAVA_8_VERSION);
        }
    }

    @Test
    void an_older_java_gets_a_message_and_no_agent() {
        var printed = new ByteArrayOutputStream();
        PrintStream err = System.err;
        String version = System.setProperty(VERSION, "21");
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            Premain.premain("", null);
        } finally {
            System.setErr(err);
            System.setProperty(VERSION, version);
        }

        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains("needs Java 25 or newer", "run on Java 21", "JAVA_HOME");
    }
}
