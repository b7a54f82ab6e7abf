package io.biplane.gateway.http;

import org.jspecify.annotations.NullMarked;

/** What a page lists cannot be read at present. The message is for the user. */
@NullMarked
final class ContentUnknown extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ContentUnknown(String message) {
        super(message);
    }
}
