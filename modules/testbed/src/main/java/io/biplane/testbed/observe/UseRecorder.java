package io.biplane.testbed.observe;

import io.biplane.kernel.host.CpuAccount;
import io.biplane.kernel.sim.Host;
import io.biplane.testbed.result.MachineUse;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * How much of its processors and disk each machine used, over the run and in its busiest second.
 */
final class UseRecorder {
    private static final long SECOND_NANOS = 1_000_000_000L;

    private final Map<String, Machine> machines = new TreeMap<>();

    /** Time at work of one part of a machine. */
    private static final class Part {
        private long firstNanos;
        private long lastNanos;
        private double most;

        Part(long nowNanos) {
            firstNanos = nowNanos;
            lastNanos = nowNanos;
        }

        /** A second is over, after which the part has been at work for so long in its life. */
        void second(long nowNanos) {
            most = Math.max(most, (nowNanos - lastNanos) / (double) SECOND_NANOS);
            lastNanos = nowNanos;
        }

        MachineUse.Use use(long runNanos, int count) {
            double mean = runNanos == 0 ? 0 : (lastNanos - firstNanos) / (double) runNanos;
            return new MachineUse.Use(mean / count, most / count);
        }
    }

    private record Machine(
            int cores,
            long sinceNanos,
            Part processors,
            Part disk,
            Map<CpuAccount, List<Reading>> accounts) {}

    /** An account's totals at a full second. */
    private record Reading(long second, long busyNanos, long waitedNanos, long waits) {}

    /** Looks at the machines, at each full second from the first on. */
    void look(long atNanos, List<Host> hosts) {
        if (atNanos % SECOND_NANOS != 0) {
            return;
        }
        for (Host host : hosts) {
            long charged = host.cpu().busyTotalNanos();
            long moved = host.disk().busyNanos();
            Machine known = machines.putIfAbsent(
                    host.name(),
                    new Machine(
                            host.cpu().cores(),
                            atNanos,
                            new Part(charged),
                            new Part(moved),
                            new LinkedHashMap<>()));
            if (known != null) {
                known.processors().second(charged);
                known.disk().second(moved);
            }
            long second = atNanos / SECOND_NANOS;
            for (CpuAccount account : host.cpu().accounts()) {
                List<Reading> readings = machines.get(host.name())
                        .accounts()
                        .computeIfAbsent(account, first -> new ArrayList<>());
                if (readings.isEmpty() && known != null) {
                    readings.add(new Reading(second - 1, 0, 0, 0));
                }
                readings.add(new Reading(
                        second, account.busyNanos(), account.waitedNanos(), account.waitCount()));
            }
        }
    }

    /** What was used until the last full second, by the machines' names. */
    List<MachineUse> uses(long endNanos) {
        List<MachineUse> uses = new ArrayList<>();
        long last = endNanos / SECOND_NANOS * SECOND_NANOS;
        machines.forEach((name, machine) -> {
            long runNanos = last - machine.sinceNanos();
            uses.add(new MachineUse(
                    name,
                    machine.cores(),
                    machine.processors().use(runNanos, machine.cores()),
                    machine.disk().use(runNanos, 1),
                    tenants(machine)));
        });
        return uses;
    }

    private static List<MachineUse.TenantSecond> tenants(Machine machine) {
        List<MachineUse.TenantSecond> seconds = new ArrayList<>();
        machine.accounts().forEach((account, readings) -> {
            for (int i = 1; i < readings.size(); i++) {
                Reading from = readings.get(i - 1);
                Reading to = readings.get(i);
                seconds.add(new MachineUse.TenantSecond(
                        account.name(),
                        from.second(),
                        to.busyNanos() - from.busyNanos(),
                        to.waitedNanos() - from.waitedNanos(),
                        to.waits() - from.waits()));
            }
        });
        return seconds;
    }
}
