package io.biplane.gateway.recording;

import org.jspecify.annotations.NullMarked;

/**
 * The password behind a stand-in in a replication URI matched a user's verifier.
 *
 * @param verifier its text
 */
@NullMarked
public record PasswordMatch(String standIn, String verifier) {}
