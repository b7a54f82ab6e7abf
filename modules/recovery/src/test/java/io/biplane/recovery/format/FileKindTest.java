package io.biplane.recovery.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.biplane.base.codec.ByteReader;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

class FileKindTest {
    private static final byte[] FILE = FileKind.LATEST.write(out -> out.text("2026/01/01"));

    private static SqlError refusal(byte[] file) {
        return catchThrowableOfType(
                        SqlException.class,
                        () -> FileKind.LATEST.read("a/LATEST", file, ByteReader::text))
                .error();
    }

    @Test
    void when_aFileIsIntact_then_itsBodyIsRead() {
        assertThat(FileKind.LATEST.<String>read("a/LATEST", FILE, ByteReader::text))
                .isEqualTo("2026/01/01");
    }

    @Test
    void when_anyBitFlipsOrTheEndIsMissing_then_theErrorNamesTheFile() {
        for (int bit = 0; bit < FILE.length * 8; bit++) {
            byte[] flipped = FILE.clone();
            flipped[bit / 8] ^= (byte) (1 << bit % 8);
            assertThat(refusal(flipped).state()).isEqualTo(SqlState.DATA_CORRUPTED);
            assertThat(refusal(Arrays.copyOf(FILE, bit / 8)).message()).contains("a/LATEST");
        }
    }

    @Test
    void when_aNewerReleaseWroteIt_then_itIsNotCalledDamaged() {
        byte[] newer = FILE.clone();
        newer[4] = FileKind.VERSION + 1;
        CRC32C crc = new CRC32C();
        crc.update(newer, 0, newer.length - 4);
        ByteBuffer.wrap(newer).putInt(newer.length - 4, (int) crc.getValue());

        assertThat(refusal(newer).state()).isEqualTo(SqlState.FEATURE_NOT_SUPPORTED);
        assertThat(refusal(newer).message()).contains("a/LATEST", "newer release");
    }
}
