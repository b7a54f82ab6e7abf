package io.biplane.gateway.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.files.FileReply;
import io.biplane.sqlserver.files.FileRequest;
import io.biplane.sqlserver.files.FileRequest.Operation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;

class RealFolderTest {
    private static final List<String> PATHS = List.of("a/x", "a/b/y", "ab", "z");
    private static final List<String> PREFIXES = List.of("", "a", "a/", "a/b/", "none/");

    @TempDir
    Path temporary;

    @Test
    void when_requestsAreRandom_then_theRepliesAreThoseOfTheSimulatedFolder() {
        RealFolder real = new RealFolder(temporary);
        TreeMap<String, Bytes> simulated = new TreeMap<>();
        SimRandom random = new SimRandom(1, "requests");

        for (int i = 0; i < 200; i++) {
            Operation operation = Operation.values()[random.nextInt(Operation.values().length)];
            List<String> paths = operation == Operation.LIST ? PREFIXES : PATHS;
            FileRequest request = new FileRequest(
                    operation,
                    paths.get(random.nextInt(paths.size())),
                    Bytes.wrap(new byte[] {(byte) i}));

            assertThat(real.apply(request)).as("%s", request).isEqualTo(request.applyTo(simulated));
        }
    }

    @Test
    void when_aPathOrALinkLeavesTheFolder_then_nothingOutsideIsReadOrChanged() throws IOException {
        Path root = Files.createDirectory(temporary.resolve("root"));
        Path outside = Files.createDirectory(temporary.resolve("outside"));
        Files.writeString(outside.resolve("x"), "kept");
        Files.createSymbolicLink(root.resolve("link"), outside);

        for (Operation operation : Operation.values()) {
            for (String path : List.of("link/x", "link/new/x", "../outside/x")) {
                assertThat(new RealFolder(root).apply(FileRequest.of(operation, path)))
                        .isInstanceOfSatisfying(
                                FileReply.Failed.class,
                                failed -> assertThat(failed.reason())
                                        .contains("outside of external-io-dir"));
            }
        }
        assertThat(outside.toFile().list()).containsExactly("x");
        assertThat(outside.resolve("x")).hasContent("kept");
    }
}
