package io.biplane.kernel.network;

import io.biplane.kernel.loop.EventLoop;
import io.biplane.kernel.queue.SimEvent;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** The rules of a network that are in force, in the order they were added. */
final class Rules {
    private final EventLoop loop;
    private final List<ActiveRule> inForce = new ArrayList<>();
    /** Those of {@link #inForce} that judge messages, and those that lose packets. */
    private final List<ActiveRule> judges = new ArrayList<>();

    private final List<ActiveRule> losses = new ArrayList<>();

    /** Those of {@link #losses} that end by letting go of what they have kept back. */
    private final List<ActiveRule> holds = new ArrayList<>();

    private final List<Bottleneck> bottlenecks = new ArrayList<>();
    private final List<Rule.Copies> copiers = new ArrayList<>();

    Rules(EventLoop loop) {
        this.loop = loop;
    }

    ActiveRule add(String name, Rule rule) {
        ActiveRule active = begin(name, rule, Rule.Loss.NONE);
        judges.add(active);
        return active;
    }

    ActiveRule lose(String name, Rule.Loss loss) {
        ActiveRule active = begin(name, packet -> PacketVerdict.PASS, loss);
        losses.add(active);
        return active;
    }

    ActiveRule throttle(String name, Bottleneck bottleneck) {
        bottlenecks.add(bottleneck);
        return begin(name, packet -> PacketVerdict.PASS, Rule.Loss.NONE).onEnd(() -> {
            bottleneck.widen();
            bottlenecks.remove(bottleneck);
        });
    }

    ActiveRule duplicate(String name, Rule.Copies copies) {
        copiers.add(copies);
        return begin(name, packet -> PacketVerdict.PASS, Rule.Loss.NONE)
                .onEnd(() -> copiers.remove(copies));
    }

    /** Has the segments of a message copied that are to arrive twice. */
    void copy(Link link, Packet packet) {
        if (copiers.isEmpty()) {
            return;
        }
        PacketView view = packet.view(link.from().name());
        boolean isNarrow = link.spec().bytesPerSecond() > 0
                || bottlenecks.stream().anyMatch(bottleneck -> bottleneck.narrows(link));
        int segments = 0;
        for (Rule.Copies copies : copiers) {
            segments += copies.segments(view, isNarrow);
        }
        if (segments > 0) {
            link.copied(packet, segments);
        }
    }

    /** Puts a packet in line at the next bottleneck of its link; false when there is none. */
    boolean queue(Link link, Packet packet, Optional<Bottleneck> passed) {
        int first = passed.isEmpty() ? 0 : bottlenecks.indexOf(passed.get()) + 1;
        for (int i = first; i < bottlenecks.size(); i++) {
            if (bottlenecks.get(i).takes(link, packet)) {
                return true;
            }
        }
        return false;
    }

    /** The connections of a link are over: nothing of them waits any more. */
    void reset(Link link) {
        bottlenecks.forEach(bottleneck -> bottleneck.reset(link));
    }

    private ActiveRule begin(String name, Rule rule, Rule.Loss loss) {
        ActiveRule active = new ActiveRule(this, loop, name, rule, loss);
        inForce.add(active);
        loop.trace().fault(loop.nowNanos(), "", "network.rule", name);
        return active;
    }

    List<ActiveRule> inForce() {
        return List.copyOf(inForce);
    }

    void remove(ActiveRule rule) {
        if (inForce.remove(rule)) {
            judges.remove(rule);
            losses.remove(rule);
            holds.remove(rule);
            loop.trace().fault(loop.nowNanos(), "", "network.heal", rule.name());
            rule.ended();
        }
    }

    void endAt(ActiveRule rule, long atNanos) {
        loop.at(atNanos, new SimEvent() {
            @Override
            public void fire() {
                if (rule.endsAtNanos() == atNanos) {
                    remove(rule);
                }
            }
        });
    }

    /** Whether any of them judges messages. */
    boolean hasJudges() {
        return !judges.isEmpty();
    }

    /** Whether any of them loses packets. */
    boolean hasLosses() {
        return !losses.isEmpty();
    }

    /** What they say together about one message. */
    Judgement judge(PacketView view) {
        Judgement judgement = new Judgement();
        for (int i = 0; i < judges.size() && !judgement.isDrop(); i++) {
            ActiveRule rule = judges.get(i);
            if (rule.isInForce()) {
                judgement.add(rule.name(), rule.rule().decide(view));
            }
        }
        return judgement;
    }

    /** Share of packets that gets through all of them. */
    double passing(String from, String to) {
        double passing = 1;
        for (int i = 0; i < losses.size(); i++) {
            ActiveRule rule = losses.get(i);
            if (rule.isInForce()) {
                passing *= 1 - rule.loss().share(from, to);
            }
        }
        return passing;
    }

    /** The rule that loses most from one host to another; {@code lost} when none does. */
    String reason(String from, String to) {
        String reason = "lost";
        double most = 0;
        for (ActiveRule rule : losses) {
            double share = rule.isInForce() ? rule.loss().share(from, to) : 0;
            if (share > most) {
                most = share;
                reason = rule.name();
            }
        }
        return reason;
    }

    /** Cuts both directions between two groups of hosts. */
    ActiveRule partition(TreeSet<String> left, TreeSet<String> right) {
        String name = "partition(" + String.join(",", left) + "|" + String.join(",", right) + ")";
        return lose(name, (from, to) -> isAcross(left, right, from, to) ? 1 : 0);
    }

    /** Lets nothing through between two groups of hosts, as long as it is in force. */
    ActiveRule hold(TreeSet<String> left, TreeSet<String> right) {
        ActiveRule hold = lose(
                "hold(" + String.join(",", left) + "|" + String.join(",", right) + ")",
                (from, to) -> isAcross(left, right, from, to) ? 1 : 0);
        holds.add(hold);
        return hold;
    }

    /** Whether what goes over a link waits on the way. */
    boolean holds(Link link) {
        return holds.stream()
                .anyMatch(
                        hold -> hold.loss().share(link.from().name(), link.to().name()) > 0);
    }

    static boolean isAcross(TreeSet<String> left, TreeSet<String> right, String from, String to) {
        return left.contains(from) && right.contains(to)
                || right.contains(from) && left.contains(to);
    }

    /** Loses a share of what one group sends to another. */
    ActiveRule lose(String kind, TreeSet<String> senders, TreeSet<String> receivers, double share) {
        LinkSpec.share(share);
        String name =
                kind + "(" + String.join(",", senders) + ">" + String.join(",", receivers) + ")";
        return lose(
                name, (from, to) -> senders.contains(from) && receivers.contains(to) ? share : 0);
    }

    /** Delays everything that one group sends to another by a fixed time, in order. */
    ActiveRule delay(TreeSet<String> senders, TreeSet<String> receivers, long nanos) {
        String name = "delay(" + String.join(",", senders) + ">" + String.join(",", receivers) + ","
                + nanos + "ns)";
        PacketVerdict verdict = PacketVerdict.delay(nanos);
        return add(
                name,
                packet -> senders.contains(packet.from()) && receivers.contains(packet.to())
                        ? verdict
                        : PacketVerdict.PASS);
    }
}
