package io.biplane.search.process;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A command cannot do what it was asked to; the message says why in the user's terms. */
public final class CommandFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode code;

    public CommandFailure(ExitCode code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    /** Wrong usage. */
    public static CommandFailure usage(String message) {
        return new CommandFailure(ExitCode.USAGE, message);
    }

    /**
     * A file or folder cannot be read or written; the system's exceptions often name nothing but
     * it.
     */
    public static CommandFailure of(String what, IOException failure) {
        return usage(what + ": " + failure.getMessage() + reason(failure));
    }

    private static String reason(IOException failure) {
        return failure instanceof NoSuchFileException
                ? ": there is no such file or folder"
                : failure instanceof AccessDeniedException
                        ? ": permission denied"
                        : failure instanceof FileAlreadyExistsException
                                ? ": a file is in the way"
                                : "";
    }

    /**
     * A remedy for a failed write, and before it that for a full disk, which has no exception of
     * its own.
     */
    public static String remedy(IOException failure, String remedy) {
        return (reason(failure).isEmpty() ? "make room, or " : "") + remedy;
    }

    /**
     * Of a file that could not be written.
     *
     * @param remedy what to do besides making room, such as {@code name another --out}
     */
    public static CommandFailure unwritable(String what, IOException failure, String remedy) {
        return usage(
                of("cannot write " + what, failure).getMessage() + "; " + remedy(failure, remedy));
    }

    public ExitCode code() {
        return code;
    }

    /** What to do about a failure that comes of too little memory; empty for any other. */
    public static Optional<String> remedyIfOutOfMemory(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(OutOfMemoryError.class::isInstance)
                .findFirst()
                .map(full -> "it does not fit into " + (Runtime.getRuntime().maxMemory() >> 20)
                        + " MiB; give Java more, such as BIPLANE_JAVA_OPTS=-Xmx6g, or take a shorter"
                        + " horizon, a lower rate or fewer --jobs");
    }
}
