package io.biplane.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.javadsl.Adapter;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;

import io.biplane.kernel.record.Frame;
import io.biplane.storage.plugin.PlainWorld;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** A journal with a missing or cut log file recovers every acknowledged event, or does not open. */
@Timeout(300)
class MissingLogFileTest {
    private static final Config SMALL = ConfigFactory.parseString("""
            biplane.persistence.journal.sizing.entries = 1000
            biplane.persistence.snapshot-store.sizing { entries = 1000, value-bytes = 64 }
            """);

    /** A new log file has two marks. */
    private static final int EMPTY_LOG_BYTES = 2 * Frame.HEADER_BYTES;

    @TempDir
    Path directory;

    private String book = "book";

    /** Signs in a process that ends in order. */
    private String sign(String name) {
        try (PlainWorld world = new PlainWorld(directory, SMALL)) {
            CompletableFuture<String> names = new CompletableFuture<>();
            Adapter.spawn(world.system(), new Book(book, names), "book").tell(name);
            return names.join();
        }
    }

    /** Signs, and leaves the state file as a killed process does: the map is not trusted. */
    private String signAndDie(String name) throws IOException {
        String names = sign(name);
        Path state = directory.resolve("journal.state");
        Files.writeString(state, Files.readString(state).replace("clean", "open"));
        return names;
    }

    @ParameterizedTest
    @ValueSource(strings = {"journal.log.1", "journal.log.2"})
    void when_aLogFileIsMissingAfterAKill_then_openingNamesItUntilItIsBack(String file)
            throws IOException {
        signAndDie("ada");
        signAndDie("bob");
        Path aside = Files.move(directory.resolve(file), directory.resolve("aside"));

        assertThatThrownBy(() -> sign("cy")).hasMessageContaining(file + " is missing");

        Files.move(aside, directory.resolve(file));
        assertThat(sign("cy")).isEqualTo("ada bob cy");
    }

    @Test
    void when_allLogFilesAreMissingAfterAKill_then_theJournalDoesNotOpenEmpty() throws IOException {
        signAndDie("ada");
        Files.delete(directory.resolve("journal.log.1"));

        assertThatThrownBy(() -> sign("cy")).hasMessageContaining("journal.log.1 is missing");
    }

    /** Cut before its first event, at the end of a record, so that what is left looks whole. */
    @ParameterizedTest
    @ValueSource(strings = {"journal.log.1", "journal.log.2"})
    void when_aLogFileHasLostItsEndAfterAKill_then_openingNamesItUntilItIsBack(String name)
            throws IOException {
        signAndDie("ada");
        signAndDie("bob");
        byte[] whole = cut(name, EMPTY_LOG_BYTES);

        assertThatThrownBy(() -> sign("cy")).hasMessageContaining(name + ": only 72 of the");

        Files.write(directory.resolve(name), whole);
        assertThat(sign("cy")).isEqualTo("ada bob cy");
    }

    @Test
    void when_theLastFileIsCutWithinAnEvent_then_itOpensOnlyWithoutItsSyncedLength()
            throws IOException {
        signAndDie("ada");
        signAndDie("bob");
        cut("journal.log.2", EMPTY_LOG_BYTES + 40);

        assertThatThrownBy(() -> sign("cy")).hasMessageContaining("journal.log.2");
        assertThat(directory.resolve("journal.log.2")).hasSize(EMPTY_LOG_BYTES + 40);

        Files.delete(directory.resolve("journal.synced.2"));
        assertThat(sign("cy")).isEqualTo("ada cy");
    }

    @Test
    void when_theLastFileIsCutAfterACleanShutdown_then_theLogIsRebuiltFromTheMap()
            throws IOException {
        sign("ada");
        sign("bob");
        cut("journal.log.2", EMPTY_LOG_BYTES);

        assertThat(signAndDie("cy")).isEqualTo("ada bob cy");
        assertThat(sign("di")).isEqualTo("ada bob cy di");
    }

    @Test
    void when_anUnacknowledgedTailIsTorn_then_theJournalOpens() throws IOException {
        signAndDie("ada");
        Files.writeString(
                directory.resolve("journal.log.1"), "BPRF torn", StandardOpenOption.APPEND);

        assertThat(signAndDie("bob")).isEqualTo("ada bob");
        assertThat(sign("cy")).isEqualTo("ada bob cy");
    }

    /** Returns what the file held. */
    private byte[] cut(String name, int lengthBytes) throws IOException {
        byte[] whole = Files.readAllBytes(directory.resolve(name));
        Files.write(directory.resolve(name), Arrays.copyOf(whole, lengthBytes));
        return whole;
    }

    /** The kill after {@code cy} makes the next process depend on the log alone. */
    @ParameterizedTest
    @ValueSource(strings = {"journal.log.1", "journal.log.2"})
    void when_aLogFileIsMissingAfterACleanShutdown_then_theLogIsRebuiltFromTheMap(String file)
            throws IOException {
        sign("ada");
        sign("bob");
        Files.delete(directory.resolve(file));

        assertThat(signAndDie("cy")).isEqualTo("ada bob cy");
        assertThat(sign("di")).isEqualTo("ada bob cy di");
    }

    /**
     * Commit 0178fbfef wrote both directories, in two processes each: {@code ada}, then
     * {@code bob}.
     */
    @ParameterizedTest
    @CsvSource({"killed.zip, book", "closed.zip, guest-book"})
    void when_aDirectoryHasNoManifest_then_itOpensWholeAndIsProtectedAfterwards(
            String fixture, String persistenceId) throws IOException {
        book = persistenceId;
        try (ZipInputStream zip =
                new ZipInputStream(getClass().getResourceAsStream("/biplane-map-2/" + fixture))) {
            for (ZipEntry file = zip.getNextEntry(); file != null; file = zip.getNextEntry()) {
                Files.copy(zip, directory.resolve(file.getName()));
            }
        }

        assertThat(signAndDie("cy")).isEqualTo("ada bob cy");
        assertThat(signAndDie("di")).isEqualTo("ada bob cy di");

        Files.delete(directory.resolve("journal.log.1"));
        assertThatThrownBy(() -> sign("ed")).hasMessageContaining("journal.log.1 is missing");
    }
}
