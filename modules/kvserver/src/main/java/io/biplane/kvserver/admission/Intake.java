package io.biplane.kvserver.admission;

import akka.actor.typed.ActorRef;

import io.biplane.base.codec.DeclaredLength;
import io.biplane.base.id.RangeId;
import io.biplane.base.id.TenantId;
import io.biplane.kernel.host.CpuAccount;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.api.AdmissionSlot;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchExecutor;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.Capability;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.config.NodeView;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kv.route.KvClient;
import io.biplane.kv.server.TenantDirectory;
import io.biplane.kvserver.change.AdmissionMeasurement;
import io.biplane.kvserver.change.AdmissionStage;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.RateLimits;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Takes a kv-server's batches through the rate limiter and admission control to their replicas. */
public final class Intake {
    private static final double MEBIBYTE = 1 << 20;

    /** A batch for a replica on this node. */
    public record Call(
            RangeId range, BatchRequest batch, long requestId, ActorRef<BatchAnswer> replyTo) {}

    /** What the intake needs of its kv-server. */
    public interface ServerPort {
        /**
         * The replica that is to serve a call. If there is none, the call has been answered.
         *
         * @param hasWaited whether the tenant's access may have changed since the call arrived
         */
        Optional<BatchExecutor> replicaFor(Call call, boolean hasWaited);

        /** Calls {@link #onTimer} after the delay, instead of at any time set before. */
        void setTimer(Duration delay);
    }

    private final HostServices services;
    private final LiveSettings settings;
    private final NodeView<TenantDirectory> tenants;
    private final ServerPort server;
    private final AdmissionControl admission;
    private final TenantRateLimiter<Passage> limiter = new TenantRateLimiter<>(this::limit);
    private long timerAtNanos = Long.MAX_VALUE;

    /** Installs admission control as the gate of the process's CPU. */
    public Intake(
            HostServices services,
            LiveSettings settings,
            NodeView<TenantDirectory> tenants,
            ServerPort server) {
        this.services = services;
        this.settings = settings;
        this.tenants = tenants;
        this.server = server;
        this.admission = new AdmissionControl(services, settings);
        services.cores().gate(admission);
    }

    /** The account that pays for a batch: the system cluster works for the owner of the keys. */
    public CpuAccount accountOf(BatchRequest batch) {
        TenantId tenant = batch.tenant().isSystem()
                ? TenantKeys.owner(batch.requests().get(0).span().start())
                : batch.tenant();
        return services.cores().account(tenant.value());
    }

    /** Takes an authorized batch. */
    public void submit(Call call) {
        Passage passage = new Passage(call);
        if (!passage.isLimited) {
            admit(passage);
        } else if (limiter.tryPass(
                call.batch().tenant(),
                passage.priority,
                cost(call.batch()),
                passage,
                passage.sinceNanos)) {
            onPassed(passage);
        } else {
            passage.waitsFor(AdmissionStage.TENANT_RATE_LIMITER);
            setTimer();
        }
    }

    public void onTimer() {
        timerAtNanos = Long.MAX_VALUE;
        limiter.takeDue(
                        passage -> passage.isAbandoned()
                                || isExempt(passage.call.batch().tenant()),
                        services.monotonicNanos())
                .forEach(this::onPassed);
        setTimer();
    }

    private void setTimer() {
        long nowNanos = services.monotonicNanos();
        long deadlineNanos = limiter.deadlineNanos(nowNanos);
        if (deadlineNanos < timerAtNanos) {
            timerAtNanos = deadlineNanos;
            server.setTimer(Duration.ofNanos(deadlineNanos - nowNanos));
        }
        measureLimiter();
    }

    private void measureLimiter() {
        services.measured(new AdmissionMeasurement.Buckets(limiter.tenants(), limiter.blocked()));
    }

    private void onPassed(Passage passage) {
        BatchRequest batch = passage.call.batch();
        if (services.isMeasuring()) {
            services.measured(new AdmissionMeasurement.Passed(
                    batch.writes(), batch.requests().size(), writtenBytes(batch)));
            measureLimiter();
        }
        admit(passage);
    }

    private void admit(Passage passage) {
        if (!admission.admit(passage.account, passage.priority, passage::handOver)) {
            passage.waitsFor(AdmissionStage.ADMISSION_CONTROL);
        }
    }

    private boolean isExempt(TenantId tenant) {
        return tenant.isSystem()
                || tenants.current()
                        .access(tenant)
                        .granted()
                        .contains(Capability.EXEMPT_FROM_RATE_LIMITING);
    }

    private RateLimits limits() {
        return RateLimits.of(settings::value);
    }

    private TenantRateLimiter.Limit limit() {
        RateLimits limits = limits();
        int cores = services.cores().working();
        return new TenantRateLimiter.Limit(limits.rateOn(cores), limits.burstOn(cores));
    }

    private double cost(BatchRequest batch) {
        RateLimits limits = limits();
        double cost = writtenBytes(batch) / MEBIBYTE * limits.writeMebibyte();
        for (KvRequest request : batch.requests()) {
            cost += request.isRead() ? limits.readRequest() : limits.writeRequest();
        }
        return cost;
    }

    private static long writtenBytes(BatchRequest batch) {
        long bytes = 0;
        for (KvRequest request : batch.requests()) {
            bytes += request.writtenBytes();
        }
        return bytes;
    }

    private static long bytesOf(List<KvResponse.Row> rows) {
        return rows.stream()
                .mapToLong(row -> row.key().length() + DeclaredLength.of(row.value()))
                .sum();
    }

    private static long readBytes(KvResponse response) {
        return switch (response) {
            case KvResponse.Value(var value) -> value.map(DeclaredLength::of).orElse(0);
            case KvResponse.Rows(var rows, var _) -> bytesOf(rows);
            case KvResponse.Delta delta -> bytesOf(delta.written());
            case KvResponse.Versions page ->
                page.versions().stream().mapToLong(KeyVersion::bytes).sum();
            case KvResponse.Done _,
                    KvResponse.RangeInfo _,
                    KvResponse.Progress _,
                    KvResponse.FeedPage _,
                    KvResponse.TxnState _,
                    KvResponse.IntentState _,
                    KvResponse.Waiters _,
                    KvResponse.Locks _ -> 0;
        };
    }

    /** One call on its way to its replica. */
    private final class Passage implements AdmissionSlot {
        private final Call call;
        private final WorkPriority priority;
        private final CpuAccount account;
        private final boolean isLimited;
        private final long sinceNanos = services.monotonicNanos();
        private boolean hasWaited;
        private AdmissionControl.@Nullable Slot slot;

        Passage(Call call) {
            this.call = call;
            this.priority = WorkPriority.of(call.batch());
            this.account = accountOf(call.batch());
            this.isLimited =
                    priority != WorkPriority.BYPASS && !isExempt(call.batch().tenant());
        }

        void waitsFor(AdmissionStage stage) {
            hasWaited = true;
            services.reached(stage, call.batch().txn(), call.range());
        }

        private long waitedNanos() {
            return Math.max(0, services.monotonicNanos() - sinceNanos);
        }

        /** Its client has given up. A later write could outlive the record that detects repeats. */
        boolean isAbandoned() {
            return hasWaited && waitedNanos() >= KvClient.patienceNanos(settings);
        }

        void handOver() {
            account.addWait(waitedNanos());
            if (isAbandoned()) {
                call.replyTo()
                        .tell(BatchAnswer.of(
                                call.requestId(),
                                new BatchReply.Unavailable("timed out waiting for admission")));
                return;
            }
            server.replicaFor(call, hasWaited).ifPresent(replica -> {
                if (priority != WorkPriority.BYPASS) {
                    slot = admission.takeSlot(replica);
                }
                replica.execute(call.batch(), call.requestId(), call.replyTo(), this);
            });
        }

        @Override
        public void release() {
            services.cores().runTaskAs(account);
            if (slot != null) {
                slot.release();
            }
        }

        @Override
        public void onEvaluated(BatchReply reply) {
            if (isLimited && reply instanceof BatchReply.Ok ok) {
                long bytes =
                        ok.responses().stream().mapToLong(Intake::readBytes).sum();
                limiter.charge(
                        call.batch().tenant(),
                        bytes / MEBIBYTE * limits().readMebibyte(),
                        services.monotonicNanos());
                services.measured(new AdmissionMeasurement.Read(bytes));
            }
        }
    }
}
