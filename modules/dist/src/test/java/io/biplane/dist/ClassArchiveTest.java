package io.biplane.dist;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The archive of classes that an unpacked archive's first start makes. */
class ClassArchiveTest {
    private static final String SHARED = "io.biplane.cli.Main source: shared objects file";
    private static final String READ = "io.biplane.cli.Main source: file:";

    @TempDir
    private Path folder;

    /**
     * Starts the command, which prints whence its classes come.
     *
     * @param making whether an archive of classes is waited for, or none is made: {@code wait} or
     *     {@code off}
     */
    private String start(Unpacked archive, String making) throws Exception {
        return start(archive, Map.of("BIPLANE_CLASS_ARCHIVE", making));
    }

    private String start(Unpacked archive, Map<String, String> variables) throws Exception {
        Map<String, String> environment = new TreeMap<>(variables);
        environment.put("HOME", folder.toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("BIPLANE_JAVA_OPTS", "-Xlog:class+load");
        Unpacked.Ended ended = archive.biplane(folder, environment, "--version");
        assertThat(ended.code()).as(ended.text()).isZero();
        return ended.text();
    }

    /** With a short run to train on. */
    private Unpacked unpacked() throws Exception {
        Unpacked archive = Unpacked.into(
                Files.createDirectory(folder.resolve("unpacked")),
                Path.of(System.getProperty("biplane.archive")));
        Training.shorten(archive.root());
        return archive;
    }

    private List<Path> made() throws IOException {
        try (Stream<Path> entries = Files.list(folder.resolve(".cache/biplane"))) {
            return entries.toList();
        }
    }

    /**
     * No virtual machine takes an archive whose jars have moved. Were the key without the place,
     * the last start would be as slow as the one before.
     */
    @Test
    @Tag("slow")
    void when_theFolderMoves_then_theArchiveIsMadeAnewAndUsedAgain() throws Exception {
        Unpacked first = unpacked();
        assertThat(start(first, "off")).contains(READ);
        assertThat(start(first, "wait")).contains(SHARED);
        Unpacked moved = new Unpacked(Files.move(first.root(), folder.resolve("elsewhere")));
        assertThat(start(moved, "off")).contains(READ);
        assertThat(start(moved, "wait")).contains(SHARED);
        assertThat(made()).as("the old one is gone").hasSize(1);
    }

    /**
     * The maker is held up in {@code nice} until the test lets it go. So the first start ends
     * without it, and the second finds it at work and begins no other.
     */
    @Test
    @Tag("nightly")
    @Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void when_nothingIsSaid_then_theArchiveIsMadeBehindTheCommandForALaterStart() throws Exception {
        Unpacked archive = unpacked();
        Path gate = folder.resolve("gate");
        Map<String, String> path = Map.of("PATH", System.getenv("PATH"));
        assertThat(Unpacked.run(folder, path, "mkfifo", gate.toString()).code()).isZero();
        Path nice = Files.createDirectory(folder.resolve("bin")).resolve("nice");
        Files.writeString(nice, "#!/bin/sh\nread -r go <\"" + gate + "\"\nexec \"$@\"\n");
        assertThat(nice.toFile().setExecutable(true)).isTrue();
        Map<String, String> held = Map.of("PATH", nice.getParent() + ":" + path.get("PATH"));

        Path making = folder.resolve(".cache/biplane/making");
        // Open both ways, a pipe waits for nobody; closed, it lets a maker go whatever has failed.
        try (RandomAccessFile go = new RandomAccessFile(gate.toFile(), "rw");
                WatchService watch = folder.getFileSystem().newWatchService()) {
            assertThat(start(archive, held)).contains(READ);
            assertThat(start(archive, held)).contains(READ);
            assertThat(making).isDirectory();
            making.getParent().register(watch, StandardWatchEventKinds.ENTRY_DELETE);
            go.write('\n');
            while (Files.exists(making)) {
                WatchKey key = watch.take();
                key.pollEvents();
                key.reset();
            }
        }
        assertThat(start(archive, held)).contains(SHARED);
        assertThat(made()).hasSize(1);
    }

    /** The maker names a collector of its own, and Java refuses two. */
    @Test
    @Tag("nightly")
    void when_theUserHasChosenACollector_then_theArchiveIsMadeAllTheSame() throws Exception {
        Unpacked archive = unpacked();
        assertThat(start(
                        archive,
                        Map.of(
                                "BIPLANE_CLASS_ARCHIVE",
                                "wait",
                                "JAVA_TOOL_OPTIONS",
                                "-XX:+UseG1GC")))
                .contains(SHARED);
    }
}
