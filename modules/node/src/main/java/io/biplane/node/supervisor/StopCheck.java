package io.biplane.node.supervisor;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.kv.address.AddressBook;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * One look at whether the SQL servers of a virtual cluster have stopped on all nodes.
 *
 * @param isLive whether a node counts as up, as this one knows it
 */
record StopCheck(TenantId tenant, AddressBook nodes, Predicate<NodeId> isLive, Rounds rounds) {
    /** The refusal when they have not, in all the time that is given. */
    static final String TIMED_OUT = "timed out waiting for the service to stop on all nodes";

    /** How long a live node may take to answer. Our choice. */
    private static final Duration ASK_LIMIT = Duration.ofSeconds(2);
    /** How long this one may take to read. Our choice. */
    private static final Duration READ_LIMIT = Duration.ofSeconds(10);
    /** What a dead node costs. Our choice. */
    private static final Duration NOT_LIVE_LIMIT = Duration.ofMillis(500);

    /** @param verdict told once whether they have */
    void run(Consumer<Boolean> verdict) {
        List<NodeId> live = nodes.members().stream()
                .filter(node -> node.equals(nodes.self()) || isLive.test(node))
                .toList();
        List<NodeId> others =
                nodes.members().stream().filter(node -> !live.contains(node)).toList();
        rounds.ask(live, new PeerRequest.IsUp(tenant), ASK_LIMIT, (silent, down) -> {
            boolean isDown = down.size() == live.size();
            if (isDown && !others.isEmpty()) {
                passOver(others, verdict);
            } else {
                verdict.accept(isDown);
            }
        });
    }

    /**
     * To a node that is or was cut off, the records of all others have run out. So it shows by a
     * read that it is not, and then gives them a chance to answer.
     */
    private void passOver(List<NodeId> notLive, Consumer<Boolean> verdict) {
        Rounds.End end = (silent, down) -> verdict.accept(
                silent.size() + down.size() == notLive.size() && silent.stream().noneMatch(isLive));
        PeerRequest.Question read = new PeerRequest.RefreshNode();
        rounds.ask(List.of(nodes.self()), read, READ_LIMIT, (late, refusals) -> {
            if (late.isEmpty()) {
                rounds.ask(notLive, new PeerRequest.IsUp(tenant), NOT_LIVE_LIMIT, end);
            } else {
                verdict.accept(false);
            }
        });
    }
}
