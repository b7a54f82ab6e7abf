package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

/** Runs {@code biplane shrink} where it has to succeed. */
final class Shrinks {
    private Shrinks() {}

    /**
     * Returns what was printed on standard output. A second job would try candidates ahead and then
     * discard them, with the same result.
     */
    static String shrink(Path file, long seed, Path out) {
        Session session = new Session();

        int code = session.run("shrink", "" + file, "--seed=" + seed, "--jobs=1", "--out=" + out);

        assertThat(code).as(session.out() + session.err()).isZero();
        return session.out();
    }
}
