package io.biplane.testbed.fault;

import io.biplane.base.random.SimRandom;
import io.biplane.kernel.network.ActiveRule;
import io.biplane.kernel.network.Network;
import io.biplane.kernel.network.PacketVerdict;
import io.biplane.kernel.network.PacketView;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Segments of some links that are late, arrive twice or are damaged, as rules of the network. A
 * share of 0 makes no rule and no draw. Sources: tc-netem(8).
 */
final class NoisyLinks {
    private final Noise noise;
    private final BiPredicate<String, String> isAcross;
    private boolean hasActed;
    private long copyCount;

    NoisyLinks(Noise noise, BiPredicate<String, String> isAcross) {
        this.noise = noise;
        this.isAcross = isAcross;
    }

    /**
     * Puts its rules in force.
     *
     * @param sides as the names of rules have them
     * @param streams gives the stream of a name
     */
    List<ActiveRule> begin(Network network, String sides, Function<String, SimRandom> streams) {
        List<ActiveRule> rules = new ArrayList<>();
        if (noise.reorders()) {
            SimRandom random = streams.apply("reorder");
            String name = "reorder" + sides + " " + Faults.text(noise.reorderFraction());
            rules.add(network.add(name, packet -> held(packet, random)));
        }
        if (noise.duplicateFraction() > 0) {
            SimRandom random = streams.apply("duplicate");
            String name = "duplicate" + sides + " " + Faults.text(noise.duplicateFraction());
            rules.add(network.duplicate(
                    name, (packet, isNarrow) -> copies(packet, isNarrow, random)));
        }
        if (noise.corruptFraction() > 0) {
            String name = "corrupt" + sides + " " + Faults.text(noise.corruptFraction());
            double missed = noise.corruptFraction() * noise.undetectedFraction();
            // Where nothing arrives whole no handshake does, and there is no connection to end.
            double found = noise.corruptFraction() < 1 ? noise.corruptFraction() - missed : 1;
            hasActed = found > 0;
            rules.add(network.lose(name, (from, to) -> isAcross.test(from, to) ? found : 0));
            if (missed > 0 && found < 1) {
                SimRandom random = streams.apply("corrupt");
                rules.add(network.add(
                        name + " undetected", packet -> damaged(packet, missed, random)));
            }
        }
        return rules;
    }

    /** A message is whole with its latest segment, and TCP hands nothing over ahead of it. */
    private PacketVerdict held(PacketView packet, SimRandom random) {
        long nanos = 0;
        for (int late = hits(packet, noise.reorderFraction(), random); late > 0; late--) {
            nanos = Math.max(nanos, noise.reorderBy().draw(random));
        }
        hasActed |= nanos > 0;
        return nanos > 0 ? PacketVerdict.delay(nanos) : PacketVerdict.PASS;
    }

    private int copies(PacketView packet, boolean isNarrow, SimRandom random) {
        int copies = hits(packet, noise.duplicateFraction(), random);
        copyCount += copies;
        hasActed |= copies > 0 && isNarrow;
        return copies;
    }

    /** A reset has no record of TLS that could fail. */
    private PacketVerdict damaged(PacketView packet, double share, SimRandom random) {
        boolean isDamaged = !packet.isReset() && hits(packet, share, random) > 0;
        hasActed |= isDamaged;
        return isDamaged ? PacketVerdict.CORRUPT : PacketVerdict.PASS;
    }

    private int hits(PacketView packet, double share, SimRandom random) {
        int segments = isAcross.test(packet.from(), packet.to()) ? packet.segments() : 0;
        int hits = 0;
        for (int i = 0; i < segments; i++) {
            hits += random.chance(share) ? 1 : 0;
        }
        return hits;
    }

    /** Whether it has cost a message time, or its connection. */
    boolean hasActed() {
        return hasActed;
    }

    /** Segments that were sent twice. */
    long copyCount() {
        return copyCount;
    }
}
