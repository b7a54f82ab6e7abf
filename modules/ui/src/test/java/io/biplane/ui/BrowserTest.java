package io.biplane.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;

/** The base of every browser test. An uncaught error in a page fails the test. */
abstract class BrowserTest {
    final Browser browser = Browser.shared();

    @AfterEach
    void assertNoPageErrors() {
        assertThat(browser.pageErrors()).as("uncaught errors in the page").isEmpty();
    }
}
