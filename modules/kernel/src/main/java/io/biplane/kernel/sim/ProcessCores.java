package io.biplane.kernel.sim;

import io.biplane.kernel.cpu.Cpu;
import io.biplane.kernel.host.Cores;
import io.biplane.kernel.host.CpuAccount;
import io.biplane.kernel.loop.LoopProcess;

import org.jspecify.annotations.NullMarked;

/** A machine's CPU as one incarnation of its process sees it. */
@NullMarked
record ProcessCores(Cpu cpu, LoopProcess process) implements Cores {
    @Override
    public int working() {
        return cpu.workingCores();
    }

    @Override
    public boolean isOverloaded() {
        return cpu.isOverloaded();
    }

    @Override
    public CpuAccount account(long id) {
        return cpu.account(id);
    }

    @Override
    public void runActorAs(CpuAccount account, Lane lane) {
        cpu.runActorAs(account, lane);
    }

    @Override
    public void runTaskAs(CpuAccount account) {
        cpu.runTaskAs(account);
    }

    @Override
    public void gate(Gate gate) {
        if (process.isAlive()) {
            cpu.gate(gate);
        }
    }

    @Override
    public Runnable turn(Runnable work) {
        return cpu.turn(process, work);
    }
}
