package io.biplane.explain.path;

import io.biplane.kv.change.KvStage;
import io.biplane.sqlserver.change.SqlStage;

import java.util.ArrayList;
import java.util.List;

/**
 * What a request has reached, in order of time, and the ways of the requests it made meanwhile: a
 * statement's batches and flows, a batch's parts at each range. When it is full it forgets the
 * middle: an operation that tries for long does the same again and again.
 */
final class Way implements Item {
    /** Items kept; an operation without trouble leaves about fifteen in all. Our choice. */
    private static final int CAPACITY = 1024;
    /** The oldest items, which a full way keeps. */
    private static final int HEAD = CAPACITY / 4;
    /** End of a way that goes on. */
    private static final long OPEN = Long.MAX_VALUE;

    private final String client;
    private final Way root;
    private final long beganAtNanos;
    private final List<Item> items = new ArrayList<>();
    private StageReached last = StageReached.NONE;
    /** Of all ways of the client; only the root's counts. */
    private StageReached latest = StageReached.NONE;

    /** A client's own way. */
    Way(String client) {
        this.client = client;
        this.root = this;
        this.beganAtNanos = Long.MIN_VALUE;
    }

    /** The way of a request that {@code from} makes. */
    Way(Way from, long beganAtNanos) {
        this.client = from.client;
        this.root = from.root;
        this.beganAtNanos = beganAtNanos;
    }

    String client() {
        return client;
    }

    /** The latest mark of its own at a listed stage; {@link StageReached#NONE} before the first. */
    StageReached last() {
        return last;
    }

    /** The latest mark of the client's whole operation. */
    StageReached latest() {
        return root.latest;
    }

    /** Adds a mark, or a way that begins here. */
    void add(Item item) {
        if (items.size() == CAPACITY) {
            long from = items.get(HEAD) instanceof StageReached mark
                    ? mark.atNanos()
                    : ((Way) items.get(HEAD)).beganAtNanos;
            items.subList(HEAD, HEAD + CAPACITY / 2).clear();
            items.add(HEAD, new StageReached(from, 0, Forgotten.MIDDLE, "", ""));
        }
        if (item instanceof StageReached mark && isWaitForNodes(mark)) {
            allWaitedFor(mark);
        }
        items.add(item);
        // An unlisted stage must not reopen a way, or hide which listed stage it is in.
        if (item instanceof StageReached mark && !(mark.stage() instanceof UnlistedStage)) {
            last = mark;
            root.latest = mark;
        }
    }

    private static boolean isWaitForNodes(StageReached mark) {
        return mark.stage() == SqlStage.WAIT_FOR_NODE
                || mark.stage() == SqlStage.WAIT_FOR_DESCRIPTOR_LEASE;
    }

    /** Nodes are asked side by side: who is still missing was missing all the time. */
    private void allWaitedFor(StageReached mark) {
        int i = items.size() - 1;
        while (i >= 0
                && items.get(i) instanceof StageReached before
                && before.stage() == mark.stage()
                && !before.about().equals(mark.about())) {
            items.set(i--, before.about(mark.about()));
        }
    }

    /** Forgets what was over before {@code at}; the mark in force then stays. */
    void forgetBefore(long at) {
        int inForce = 0;
        for (int i = 0; i < items.size(); i++) {
            if (items.get(i) instanceof StageReached mark && mark.atNanos() <= at) {
                inForce = i;
            }
        }
        items.subList(0, inForce).clear();
    }

    /**
     * The part of this batch that is under way at a host, the newest if there are several; this way
     * if there is none.
     */
    Way partAt(String host) {
        for (int i = items.size() - 1; i >= 0; i--) {
            if (items.get(i) instanceof Way part && !part.isOver() && part.isAt(host)) {
                return part;
            }
        }
        return this;
    }

    private boolean isAt(String host) {
        return host.equals(last.stage() == KvStage.ASK ? last.about() : last.host());
    }

    boolean isOver() {
        return endNanos() != OPEN;
    }

    private long endNanos() {
        boolean isOver = last.stage() == KvStage.ANSWERED
                || last.stage() == KvStage.FINISHED
                || last.stage() == SqlStage.FLOW_ENDED
                || last.stage() == SqlStage.COORDINATED;
        return isOver ? last.atNanos() : OPEN;
    }

    /**
     * The marks that decided how long it took up to {@code until}, in order of time. Of ways that
     * went side by side the one that ended last is followed, and what had ended last when that one
     * began. Source: the critical path of a trace, as Uber's CRISP finds it.
     */
    List<StageReached> critical(long until) {
        List<StageReached> marks = new ArrayList<>();
        List<Way> branches = new ArrayList<>();
        for (Item item : items) {
            if (item instanceof Way branch) {
                branches.add(branch);
            } else if (item instanceof StageReached mark) {
                if (mark.atNanos() > until) {
                    break;
                }
                Way slowest = isResult(mark)
                        ? decisive(branches, mark.atNanos())
                        : awaited(branches, mark.atNanos());
                follow(slowest, branches, mark.atNanos(), marks);
                branches.clear();
                marks.add(mark);
            }
        }
        follow(awaited(branches, until), branches, until, marks);
        return marks;
    }

    /** What ended last before a result, unless that cut a wait for nodes short. */
    private static Way decisive(List<Way> branches, long resultNanos) {
        for (Way branch : branches) {
            boolean isOfCoordinator =
                    isWaitForNodes(branch.last) || branch.last.stage() == SqlStage.COORDINATED;
            if (isOfCoordinator && branch.endNanos() > resultNanos) {
                return branch;
            }
        }
        return latest(branches, resultNanos);
    }

    /** Whether the branches before it were waited for, or given up. */
    private static boolean isResult(StageReached mark) {
        return mark.stage() == SqlStage.RESULT
                || mark.stage() == SqlStage.RERUN
                || mark.stage() == SqlStage.FLOW_ROWS
                || mark.stage() == KvStage.FINISHED;
    }

    private static void follow(
            Way slowest, List<Way> branches, long until, List<StageReached> marks) {
        List<Way> decisive = new ArrayList<>();
        Way next = slowest;
        while (next != null) {
            decisive.add(0, next);
            next = latest(branches.subList(0, branches.indexOf(next)), next.beganAtNanos);
        }
        for (int i = 0; i < decisive.size(); i++) {
            boolean isLast = i + 1 == decisive.size();
            long end = isLast ? until : decisive.get(i + 1).beganAtNanos;
            marks.addAll(decisive.get(i).critical(end));
        }
    }

    /** What is waited for at {@code until}: the oldest that goes on then, or what ended last. */
    private static Way awaited(List<Way> branches, long until) {
        for (Way branch : branches) {
            if (branch.beganAtNanos <= until && branch.endNanos() > until) {
                return branch;
            }
        }
        return latest(branches, until);
    }

    /** What ended last; null when nothing has. */
    private static Way latest(List<Way> branches, long until) {
        Way latest = null;
        for (Way branch : branches) {
            long end = branch.endNanos();
            if (end <= until && (latest == null || end >= latest.endNanos())) {
                latest = branch;
            }
        }
        return latest;
    }
}
