package io.biplane.runner.own;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.verdict.HistoryChecker;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import javax.tools.ToolProvider;

/** Classes that lie outside this process's class path are found, and speak of the same types. */
class UserClassPathTest {
    private static final String CHECKER = """
            package shop;
            public class SoldOnce implements io.biplane.testbed.verdict.HistoryChecker {
                public io.biplane.testbed.verdict.Finding check(
                        java.util.List<io.biplane.testbed.history.HistoryEvent> history) {
                    return null;
                }
            }
            """;

    @TempDir
    Path folder;

    @Test
    void a_class_of_the_users_is_found_in_his_folder() throws Exception {
        Path source = Files.writeString(folder.resolve("SoldOnce.java"), CHECKER);
        int code = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-d",
                        folder.toString(),
                        source.toString());
        assertThat(code).isZero();
        Class<?> found = UserClassPath.loader(List.of(folder)).loadClass("shop.SoldOnce");
        assertThat(HistoryChecker.class).isAssignableFrom(found);
        assertThat(found.desiredAssertionStatus()).isTrue();
    }

    @Test
    void without_a_class_path_of_the_users_there_is_the_process_own() {
        assertThat(UserClassPath.entries()).isEmpty();
        assertThat(UserClassPath.loader()).isSameAs(UserClassPath.class.getClassLoader());
    }
}
