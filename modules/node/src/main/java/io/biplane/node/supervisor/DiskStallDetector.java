package io.biplane.node.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.trace.TraceName;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * Says when the disk has hung for too long: a process that can write nothing serves nobody, and
 * keeps what it holds from those who could. It looks at what the process's own syncs do, and adds
 * none. Source: the disk health checks of CockroachDB's storage engine.
 */
final class DiskStallDetector {
    /** 0 for never. */
    private static final Setting<Duration> SYNC_MAX =
            Setting.duration("storage.max_sync_duration", SettingScope.SYSTEM_VISIBLE);

    private static final Setting<Boolean> IS_FATAL =
            Setting.bool("storage.max_sync_duration.fatal.enabled", SettingScope.APPLICATION);

    /** Between looks while a stall of any length is borne. Our choice. */
    private static final Duration BORNE_INTERVAL = Duration.ofSeconds(10);

    /** A shorter limit would fill the run with looks. Our choice. */
    private static final Duration INTERVAL_MIN = Duration.ofMillis(10);

    @TraceName("disk-stall-detector.look")
    private enum Look {
        INSTANCE
    }

    private DiskStallDetector() {}

    /** @param stalled told why the process must end; once */
    static Behavior<?> create(
            HostServices services, LiveSettings settings, Consumer<String> stalled) {
        return Behaviors.<Look>setup(context -> Behaviors.withTimers(timers -> {
            ActorRef<Look> self = context.getSelf();
            settings.onChange(SYNC_MAX, changed -> self.tell(Look.INSTANCE));
            settings.onChange(IS_FATAL, changed -> self.tell(Look.INSTANCE));
            self.tell(Look.INSTANCE);
            return Behaviors.receiveMessage(look -> {
                Duration longest = settings.value(SYNC_MAX);
                if (longest.isZero() || !settings.value(IS_FATAL)) {
                    timers.startSingleTimer(look, BORNE_INTERVAL);
                    return Behaviors.same();
                }
                Duration stall = Duration.ofNanos(services.disk().stalledNanos());
                if (stall.compareTo(longest) < 0) {
                    // No sync that begins from now on can be too long before that.
                    Duration left = longest.minus(stall);
                    timers.startSingleTimer(
                            look, longest.compareTo(INTERVAL_MIN) < 0 ? INTERVAL_MIN : left);
                    return Behaviors.same();
                }
                stalled.accept("disk stall detected: no sync has ended for " + stall.toSeconds()
                        + " s, storage.max_sync_duration is " + longest.toSeconds() + " s");
                return Behaviors.stopped();
            });
        }));
    }
}
