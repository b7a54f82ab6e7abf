package io.biplane.kvserver.replica;

import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.route.FollowerReads;
import io.biplane.kvserver.apply.ApplyOutcome;
import io.biplane.kvserver.closed.ClosedUpdate;
import io.biplane.kvserver.closed.ClosingRange;
import io.biplane.kvserver.closed.WriteTracker;
import io.biplane.kvserver.command.AppliedState;
import io.biplane.kvserver.proposal.Proposals;
import io.biplane.settings.zone.SpanConfig;
import io.biplane.storage.engine.WriteBatch;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The closed timestamp of one replica. A range starts closing timestamps when a request first needs
 * one, or its zone sets {@code num_voters}. From then on its applied state holds one, so it
 * continues under later leases and in both halves of a split.
 *
 * <p>A timestamp is closed only under a valid lease. Like a read, it therefore lies below the start
 * of the next lease. Only a global range closes above the clock; see {@link FutureTimes}.
 */
@NullMarked
final class Closer implements ClosingRange {
    private final ReplicaContext context;
    private final RaftDriver group;
    private final Leasing leasing;
    private final WriteTracker writes = new WriteTracker();

    /** Lowers a target below the locks that followers do not know of. */
    private UnaryOperator<Timestamp> belowLocks = UnaryOperator.identity();

    /** The highest timestamp that this process has closed as the leaseholder. */
    private Timestamp closedHere = Timestamp.ZERO;

    /** Whether the command that starts the closing is in flight. */
    private boolean isStarting;

    /** Whether this process wants the range to be {@linkplain #isMarked marked}. */
    private boolean wantsMark;

    /** Whether the store's side transport knows this replica. */
    private boolean isAnnounced;

    Closer(ReplicaContext context, RaftDriver group, Leasing leasing) {
        this.context = context;
        this.group = group;
        this.leasing = leasing;
    }

    void stayBelow(UnaryOperator<Timestamp> locks) {
        belowLocks = locks;
    }

    WriteTracker writes() {
        return writes;
    }

    private boolean isClosing() {
        return isStarting || !applied().closed().isZero();
    }

    /**
     * Whether its zone sets {@code num_voters}, as those of multi-region databases do. Followers
     * must then serve without a leaseholder from the first read on.
     */
    private boolean expectsFollowerReads() {
        return config().filter(config -> config.numVoters().isPresent()).isPresent();
    }

    /** Makes the range close timestamps, unless it does. The lease must be valid. */
    void start(Requests.Host host) {
        if (!isClosing()) {
            propose(host);
        }
    }

    /**
     * Whether the range may serve future timestamps. Its applied closed timestamp is then
     * synthetic, also if it lies in the past, and stays so.
     */
    boolean isMarked() {
        return group.state().isPresent() && applied().closed().isSynthetic();
    }

    /** Has the range marked, unless it is. The lease must be valid. */
    void mark(Requests.Host host) {
        wantsMark = true;
        if (!isMarked() && !isStarting) {
            propose(host);
        }
    }

    /** Whether the range's span configuration has {@code global_reads}. */
    boolean isGlobal() {
        return config().filter(SpanConfig::globalReads).isPresent();
    }

    private Optional<SpanConfig> config() {
        return context.node()
                .views()
                .spanConfigs()
                .current()
                .flatMap(configs -> group.state().map(state -> configs.of(state.descriptor())));
    }

    @Override
    public boolean leads() {
        return isMarked() && isGlobal();
    }

    Timestamp leadTarget() {
        return context.node()
                .views()
                .leadTarget(context.node().settings().config().maxOffsetNanos());
    }

    Timestamp closedHere() {
        return closedHere;
    }

    private void propose(Requests.Host host) {
        isStarting = true;
        host.propose(WriteBatch.EMPTY, new Proposals.Waiter() {
            @Override
            public void onEffect(long index) {
                isStarting = false;
            }

            @Override
            public void onNoEffect(ApplyOutcome outcome) {
                isStarting = false;
            }

            @Override
            public void onUnknown() {
                isStarting = false;
            }
        });
    }

    /** The same for a read that a follower could have served, had the range closed its time. */
    void startIfWanted(BatchRequest batch, Requests.Host host) {
        NodeViews views = context.node().views();
        if (isGlobal()) {
            mark(host);
        } else if (!isClosing() && expectsFollowerReads()) {
            start(host);
        } else if (FollowerReads.isEligible(batch, views.settings())
                && (batch.hasBoundedStaleness()
                        || views.closedTimestampTarget().isAfter(batch.readAt()))) {
            start(host);
        }
    }

    /** Registers with the side transport once the applied state has a closed timestamp. */
    void announce() {
        if (!isAnnounced && !applied().closed().isZero()) {
            isAnnounced = true;
            context.node().ports().store().tell(new ReplicaNotice.Closing(context.range(), this));
        }
    }

    /** This replica holds every version at or below the result, and accepts no write there. */
    Timestamp closed() {
        AppliedState applied = applied();
        return applied.closed().isZero()
                ? closedHere
                : closedHere
                        .max(applied.closed())
                        .max(context.node().closed().closed(context.range(), applied.leaseIndex()));
    }

    /** The closed timestamp for a command; zero while the range does not close timestamps. */
    Timestamp close() {
        if ((isClosing() || expectsFollowerReads()) && mayClose()) {
            closeUpTo(leads() ? leadTarget() : context.node().views().closedTimestampTarget());
        }
        return isMarked() && !closedHere.isSynthetic() ? Timestamp.ZERO : closedHere;
    }

    @Override
    public Optional<ClosedUpdate.Position> closeIdle(Timestamp target) {
        if (!mayClose()) {
            return Optional.empty();
        }
        closeUpTo(target);
        return target.isAfter(closedHere)
                ? Optional.empty()
                : Optional.of(
                        new ClosedUpdate.Position(context.range(), applied().leaseIndex()));
    }

    private boolean mayClose() {
        return leasing.maySatisfy() && !group.isInstalling();
    }

    private void closeUpTo(Timestamp target) {
        UnaryOperator<Timestamp> mark = at -> wantsMark || isMarked() ? at.synthetic() : at;
        closedHere =
                closedHere.max(mark.apply(belowLocks.apply(writes.closable(mark.apply(target)))));
        context.observer().closes(context.range(), closedHere);
    }

    private AppliedState applied() {
        return group.state().orElseThrow().applied();
    }
}
