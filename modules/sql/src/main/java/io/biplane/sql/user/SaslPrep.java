package io.biplane.sql.user;

import com.ongres.stringprep.Tables;

import org.jspecify.annotations.NullMarked;

import java.text.Normalizer;
import java.util.Arrays;

/**
 * Prepares a password for hashing, as PostgreSQL and libpq do.
 *
 * <p>Sources: RFC 4013 §2; PostgreSQL 15 manual §55.3.1: a password that SASLprep rejects is hashed
 * unchanged. libpq checks the characters before it normalizes them, unlike the RFC.
 */
@NullMarked
final class SaslPrep {
    private SaslPrep() {}

    static String prepare(String password) {
        int[] mapped = password.codePoints()
                .map(c -> Tables.prohibitionNonAsciiSpace(c) ? ' ' : c)
                .filter(c -> !Tables.mapToNothing(c))
                .toArray();
        boolean isRejected = mapped.length == 0
                || Arrays.stream(mapped).anyMatch(SaslPrep::isProhibited)
                || breaksBidiRule(mapped);
        return isRejected
                ? password
                : Normalizer.normalize(new String(mapped, 0, mapped.length), Normalizer.Form.NFKC);
    }

    /** RFC 4013 §2.3 and §2.5. Unassigned means in Unicode 3.2, which has almost no emoji. */
    private static boolean isProhibited(int c) {
        return Tables.unassignedCodePoints(c)
                || Tables.prohibitionAsciiControl(c)
                || Tables.prohibitionNonAsciiControl(c)
                || Tables.prohibitionPrivateUse(c)
                || Tables.prohibitionNonCharacterCodePoints(c)
                || Tables.prohibitionSurrogateCodes(c)
                || Tables.prohibitionInappropriatePlainText(c)
                || Tables.prohibitionInappropriateCanonicalRepresentation(c)
                || Tables.prohibitionChangeDisplayProperties(c)
                || Tables.prohibitionTaggingCharacters(c);
    }

    /**
     * RFC 3454 §6: right-to-left text has no left-to-right letter, and one of its own at each end.
     */
    private static boolean breaksBidiRule(int[] text) {
        return Arrays.stream(text).anyMatch(Tables::bidirectionalPropertyRorAL)
                && (Arrays.stream(text).anyMatch(Tables::bidirectionalPropertyL)
                        || !Tables.bidirectionalPropertyRorAL(text[0])
                        || !Tables.bidirectionalPropertyRorAL(text[text.length - 1]));
    }
}
