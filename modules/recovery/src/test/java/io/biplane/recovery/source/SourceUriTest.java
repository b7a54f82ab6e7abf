package io.biplane.recovery.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceUriTest {
    @ParameterizedTest
    @CsvSource({
        "postgresql://u:secret@east.n1:26257/defaultdb?options=-ccluster%3Dsystem&sslmode=verify-full, secret, east.n1, 26257",
        "postgres://u:secret@east?options=-ccluster=system,      secret,     east,    26257",
        "postgresql://u:secret%40+%2F@[::1]:5432,                secret@+/,  [::1],   5432",
        "postgresql://u:a'secret@east,                           a'secret,   east,    26257",
        "postgresql://u:a@secret@east_1/cluster:system/d,        a@secret,   east_1,  26257",
        "postgresql://east?user=u&password=secret&sslkey=secret, secret,     east,    26257",
    })
    void when_aUriIsValid_then_itsPartsAreReadAndItsPasswordIsNotShown(
            String text, String password, String host, int port) {
        SourceUri uri = SourceUri.parse(text);

        assertThat(uri).isEqualTo(new SourceUri("u", password, host, port, false, text));
        assertThat(uri.toString()).contains("redacted").doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource({
        "s3://u:secret@bucket,                               its scheme must be postgresql",
        "postgresql://u:secret word@east,                    illegal character",
        "postgresql://u:secret%@east,                        malformed escape pair",
        "postgresql://u:secret/x@east,                       it needs one host",
        "postgresql://u:secret@east:port,                    it needs one host",
        "postgresql://u:secret@,                             it needs one host",
        "postgresql://east,                                  it names no user",
        "postgresql://u:secret@east?options=-ccluster%3Dapp, it must lead to the system",
        "postgresql://u:secret@east?crdb_route=any,          unknown crdb_route value",
    })
    void when_aUriIsInvalid_then_theErrorSaysWhyWithoutThePassword(String text, String reason) {
        assertThatThrownBy(() -> SourceUri.parse(text))
                .hasMessageContaining("invalid replication URI: " + reason)
                .hasMessageNotContaining("secret");
    }

    @Test
    void when_theRouteIsTheGateway_then_noOtherAddressMayBeUsed() {
        assertThat(SourceUri.parse("postgresql://u@east?crdb_route=gateway").isGatewayOnly())
                .isTrue();
    }

    @Test
    void when_aPasswordParameterHasAnApostrophe_then_allOfItIsRedacted() {
        assertThat(SourceUri.parse("postgresql://u@h?password=it's!&sslmode=require"))
                .hasToString("postgresql://u@h?password=redacted&sslmode=require");
    }
}
