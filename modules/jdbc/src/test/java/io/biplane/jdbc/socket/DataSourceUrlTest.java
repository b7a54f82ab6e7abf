package io.biplane.jdbc.socket;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataSourceUrlTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            jdbc:postgresql://a:1,b:2/bank?x=1&y=/c    | jdbc:postgresql://h:1/bank?x=1&y=/c
            jdbc:postgresql:bank                       | jdbc:postgresql://h:1/bank
            jdbc:postgresql://a?x=1                    | jdbc:postgresql://h:1/defaultdb?x=1
            jdbc:postgresql://${HOST}:${PORT}/${NAME}  | jdbc:postgresql://h:1/defaultdb
            jdbc:cockroachdb://a/bank?retry=true       | jdbc:cockroachdb://h:1/bank?retry=true
            jdbc:p6spy:postgresql://a/bank             | jdbc:p6spy:postgresql://h:1/bank
            jdbc:tc:postgresql:16-alpine:///bank?x=1   | jdbc:postgresql://h:1/bank?x=1
            jdbc:tc:cockroach:v25.2.0:///bank          | jdbc:postgresql://h:1/bank
            jdbc:p6spy:tc:postgresql:///bank           | jdbc:p6spy:postgresql://h:1/bank
            jdbc:h2:mem:postgresql:bank                |
            jdbc:mysql://a/bank                        |
            """)
    void a_url_keeps_its_driver_database_and_parameters(String url, String expected) {
        assertThat(DataSourceUrl.at(url, "h:1").orElse(null)).isEqualTo(expected);
    }
}
