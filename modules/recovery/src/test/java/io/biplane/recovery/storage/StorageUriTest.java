package io.biplane.recovery.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.sql.error.SqlException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StorageUriTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        s3://bucket                        | s3 bucket ''
        s3://my_bucket/a//b/?AUTH=implicit | s3 my_bucket 'a/b/'
        nodelocal://2/a/../b%20c           | nodelocal 2 'b c/'
        userfile:///a                      | userfile  'a/'
        external://backups/daily           | external backups 'daily/'
        """)
    void when_aUriIsValid_then_itsTextOpensTheSameFolder(String text, String expected) {
        StorageUri uri = StorageUri.parse(text);

        assertThat(uri.scheme() + " " + uri.host() + " '" + uri.folder() + "'").isEqualTo(expected);
        assertThat(StorageUri.parse(uri.toString())).isEqualTo(uri);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        gs://bucket?CREDENTIALS=hush       | unsupported storage scheme: "gs"
        backups/daily                      | unsupported storage scheme: ""
        s3:///a                            | invalid s3 URI
        s3:a                               | invalid s3 URI
        s3://key:hush@bucket/a             | s3://key:redacted@bucket/a
        s3://b/a b?AWS_SESSION_TOKEN=hush  | invalid storage URI
        s3://b/a?AWS_SECRET_KEY=hush       | unknown S3 query parameters: AWS_SECRET_KEY
        s3://b/../other                    | outside of the s3 folder
        nodelocal://self/a                 | must be a node ID
        nodelocal://0/a                    | must be a node ID
        nodelocal://1/a?AUTH=implicit      | unknown nodelocal query parameters: AUTH
        nodelocal://1/a/../../b            | outside of external-io-dir
        nodelocal://1/%2e%2e/b             | outside of external-io-dir
        nodelocal://1/%2Fetc               | outside of external-io-dir
        nodelocal://1/..%5Cb               | outside of external-io-dir
        userfile://a%2Fb/c                 | invalid userfile URI
        """)
    void when_aUriIsInvalid_then_theErrorSaysWhyAndShowsNoCredential(String text, String reason) {
        assertThatThrownBy(() -> StorageUri.parse(text))
                .isInstanceOfSatisfying(SqlException.class, refused -> {
                    assertThat(refused.error().code()).isEqualTo("XXUUU");
                    assertThat(refused.error().message()).contains(reason).doesNotContain("hush");
                });
    }

    @Test
    void when_aUriHasCredentials_then_theyAreGoneOnceItIsParsed() {
        assertThat(
                        StorageUri.parse(
                                "s3://b/a?AWS_ACCESS_KEY_ID=id&AWS_SECRET_ACCESS_KEY=a/b+c=&AWS_SESSION_TOKEN=t"))
                .hasToString(
                        "s3://b/a?AWS_ACCESS_KEY_ID=id&AWS_SECRET_ACCESS_KEY=redacted&AWS_SESSION_TOKEN=redacted");
    }

    @Test
    void when_aUserfileNamesNoTable_then_itIsInItsUsersTable() {
        assertThat(StorageUri.parse("userfile:///a").forUser("ann"))
                .hasToString("userfile://defaultdb.public.userfiles_ann/a");
        assertThat(StorageUri.parse("userfile://t/a").forUser("ann")).hasToString("userfile://t/a");
    }
}
