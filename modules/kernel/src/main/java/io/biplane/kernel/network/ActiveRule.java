package io.biplane.kernel.network;

import io.biplane.kernel.loop.EventLoop;

import java.util.ArrayList;
import java.util.List;

/** A rule in force: what it is called, since when, until when, and the handle that ends it. */
public final class ActiveRule {
    private final Rules rules;
    private final EventLoop loop;
    private final String name;
    private final Rule rule;
    private final Rule.Loss loss;

    private long endsAtNanos = Long.MAX_VALUE;
    /** Told of its end, in the order they asked. */
    private final List<Runnable> listeners = new ArrayList<>();

    ActiveRule(Rules rules, EventLoop loop, String name, Rule rule, Rule.Loss loss) {
        this.rules = rules;
        this.loop = loop;
        this.name = name;
        this.rule = rule;
        this.loss = loss;
    }

    /** Name given when it was added, such as {@code partition(n1|n2,n3)}. */
    public String name() {
        return name;
    }

    /** Virtual instant it ends; {@code Long.MAX_VALUE} when it stays until ended by hand. */
    public long endsAtNanos() {
        return endsAtNanos;
    }

    Rule rule() {
        return rule;
    }

    Rule.Loss loss() {
        return loss;
    }

    /** Whether it has not ended. */
    public boolean isInForce() {
        return loop.nowNanos() < endsAtNanos;
    }

    /** Whether nothing that one host sends to another gets through it. */
    public boolean cuts(String from, String to) {
        return isInForce() && losesAll(from, to);
    }

    /** Whether it loses all that one host sends to another, or did while it was in force. */
    public boolean losesAll(String from, String to) {
        return loss.share(from, to) >= 1;
    }

    /** Lets it end at an instant, unless it is ended before; the instant named last counts. */
    public ActiveRule until(long atNanos) {
        endsAtNanos = loop.notPast(atNanos);
        rules.endAt(this, atNanos);
        return this;
    }

    /** Runs {@code listener} when it ends, whoever or whatever ends it. */
    public ActiveRule onEnd(Runnable listener) {
        listeners.add(listener);
        return this;
    }

    void ended() {
        listeners.forEach(Runnable::run);
    }

    /** Ends it now. Ending twice does no harm. */
    public void end() {
        endsAtNanos = Math.min(endsAtNanos, loop.nowNanos());
        rules.remove(this);
    }
}
