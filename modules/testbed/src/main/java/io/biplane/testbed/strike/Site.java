package io.biplane.testbed.strike;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32;

/**
 * The statement texts of a transaction that writes, without their values.
 *
 * @param name a table that it writes to and a hash of the texts, such as {@code orders-3fa9c1}
 * @param writes a line for each of its different writes, with the application's frame
 */
public record Site(String name, List<String> writes) {
    /** Our choice: enough to recognize a transaction. */
    private static final int WRITES_MAX = 5;

    static String nameOf(Transaction occurrence) {
        CRC32 hash = new CRC32();
        hash.update(occurrence.key().getBytes(StandardCharsets.UTF_8));
        return occurrence.tables().getFirst().replaceAll("[^a-z0-9_]", "_") + "-"
                + HexFormat.of().toHexDigits(hash.getValue(), 6);
    }

    static Site of(Transaction occurrence) {
        return new Site(
                nameOf(occurrence),
                occurrence.distinct().stream()
                        .filter(sent -> sent.statement().isWrite())
                        .limit(WRITES_MAX)
                        .map(sent -> (sent.frame() + "  " + sent.statement().briefSql()).strip())
                        .toList());
    }
}
