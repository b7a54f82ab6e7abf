package io.biplane.jdbc.hook;

import io.biplane.jdbc.substitute.SeededRandom;
import io.biplane.jdbc.substitute.SeededSecureRandom;
import io.biplane.jdbc.thread.AppThread;
import io.biplane.jdbc.thread.Turns;

import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** Randomness from the run's seed. */
public final class RandomHooks {
    private static final Random RUN = new SeededRandom();

    private RandomHooks() {}

    /** Called on the receiver of each draw, since {@link ThreadLocalRandom} has no subclass. */
    public static Object generator(Object receiver) {
        return receiver instanceof ThreadLocalRandom && Turns.current() != null ? RUN : receiver;
    }

    /** Called first by each class initializer. */
    public static void enterInitializer(String className) {
        AppThread me = AppThread.current();
        if (me != null) {
            me.enterInitializer(className);
        }
    }

    /** Called last by each class initializer. */
    public static void exitInitializer() {
        AppThread me = AppThread.current();
        if (me != null) {
            me.exitInitializer();
        }
    }

    @Replaces(staticOf = Math.class)
    public static double random() {
        return Turns.current() == null ? Math.random() : RUN.nextDouble();
    }

    @Replaces(staticOf = UUID.class)
    public static UUID randomUUID() {
        if (Turns.current() == null) {
            return UUID.randomUUID();
        }
        // Version 4 and the variant of RFC 9562.
        return new UUID(RUN.nextLong() & ~0xF000L | 0x4000L, RUN.nextLong() >>> 2 | Long.MIN_VALUE);
    }

    @Replaces(staticOf = Collections.class)
    public static void shuffle(List<?> list) {
        shuffle(list, RUN);
    }

    @Replaces(staticOf = Collections.class)
    public static void shuffle(List<?> list, Random random) {
        Collections.shuffle(list, (Random) generator(random));
    }

    @Replaces(staticOf = SecureRandom.class)
    public static SecureRandom getInstance(String algorithm) throws NoSuchAlgorithmException {
        SecureRandom real = SecureRandom.getInstance(algorithm);
        return Turns.current() == null ? real : new SeededSecureRandom();
    }

    @Replaces(staticOf = SecureRandom.class)
    public static SecureRandom getInstanceStrong() throws NoSuchAlgorithmException {
        return Turns.current() == null
                ? SecureRandom.getInstanceStrong()
                : new SeededSecureRandom();
    }
}
