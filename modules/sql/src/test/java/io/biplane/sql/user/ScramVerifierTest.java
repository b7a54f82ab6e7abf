package io.biplane.sql.user;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

import java.util.Base64;

class ScramVerifierTest {
    /** What PostgreSQL 15 stored for the password {@code secret}. */
    private static final String STORED = "SCRAM-SHA-256$4096:qB18/vnz365+chxkxjc6Bg=="
            + "$T9QpVuz6tkNhqaAOXGaQoxmyp577ldU+H0oasbbrCn8="
            + ":D5sVPXlhfkh1PB91CZYpKzK85Fxk+Ty88FfumbUpWOI=";

    @Test
    void it_is_what_postgres_stores() {
        ScramVerifier stored = ScramVerifier.parse(STORED).orElseThrow();
        assertThat(ScramVerifier.of("secret", stored.salt().array(), 4096)).hasToString(STORED);
        assertThat(stored.matches("secret")).isTrue();
        assertThat(stored.matches("Secret")).isFalse();
    }

    /** The example of RFC 7677 §3: user {@code user}, password {@code pencil}. */
    @Test
    void it_takes_the_rfc_s_proof_and_gives_its_signature() {
        byte[] salt = Base64.getDecoder().decode("W22ZaJ0SNY7soEsUEjb6gQ==");
        ScramVerifier verifier = ScramVerifier.of("pencil", salt, 4096);
        String nonce = "rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
        String exchanged = "n=user,r=rOprNGfwEbeRWgbNEkqO,r=" + nonce
                + ",s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096,c=biws,r=" + nonce;
        byte[] proof = Base64.getDecoder().decode("dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=");
        assertThat(verifier.isProof(proof, exchanged)).isTrue();
        assertThat(verifier.isProof(proof, exchanged + "x")).isFalse();
        assertThat(Base64.getEncoder().encodeToString(verifier.signature(exchanged)))
                .isEqualTo("6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=");
    }

    @ParameterizedTest(name = "{1}")
    @CsvFileSource(resources = "/scram/libpq-verifiers.txt", delimiter = '|')
    void it_prepares_a_password_as_libpq_does(String codePoints, String why, String verifier) {
        StringBuilder password = new StringBuilder();
        for (String hex : codePoints.split(" ", -1)) {
            password.appendCodePoint(Integer.parseInt(hex, 16));
        }

        assertThat(ScramVerifier.parse(verifier).orElseThrow().matches(password.toString()))
                .as(why)
                .isTrue();
    }

    @Test
    void other_texts_are_none() {
        assertThat(ScramVerifier.parse("")).isEmpty();
        assertThat(ScramVerifier.parse("secret")).isEmpty();
        assertThat(ScramVerifier.parse(STORED.replace("T9Q", ""))).isEmpty();
        assertThat(ScramVerifier.parse(STORED.replace("4096", "99999999999"))).isEmpty();
    }

    @Test
    void nobody_can_prove_a_user_that_is_not_there() {
        ScramVerifier nobody = ScramVerifier.ofNobody("main/eve");
        assertThat(nobody).isEqualTo(ScramVerifier.ofNobody("main/eve"));
        assertThat(nobody.salt())
                .isNotEqualTo(ScramVerifier.ofNobody("main/bob").salt());
        assertThat(nobody.isProof(new byte[32], "n=eve")).isFalse();
    }
}
