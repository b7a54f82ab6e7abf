package io.biplane.cli;

import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.scenario.model.Scenario;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.function.BiConsumer;

/** The real engine, with something wrong in its simulations. */
public final class Planted {
    private static final ScenarioEngine REAL = ScenarioEngine.installed().orElseThrow();

    private Planted() {}

    /** Each simulation is changed before it begins. */
    public static ScenarioEngine in(BiConsumer<Scenario, Simulation> plant) {
        return (request, observer) -> REAL.run(request, observing((proxy, method, arguments) -> {
            if (method.getName().equals("simulationMade")) {
                plant.accept((Scenario) arguments[0], (Simulation) arguments[1]);
            }
            return method.invoke(observer, arguments);
        }));
    }

    /**
     * The disk of n3 keeps nothing, which shows when n3 comes back from a loss of power. No step
     * announces the fault, so that no invariant allows for it.
     */
    public static ScenarioEngine lostSyncs() {
        return in((scenario, simulation) -> simulation.at(
                1_500_000_000L, () -> simulation.host("n3").begin(new HostFault.LostSyncs())));
    }

    public static RunObserver observing(InvocationHandler handler) {
        return (RunObserver) Proxy.newProxyInstance(
                RunObserver.class.getClassLoader(), new Class<?>[] {RunObserver.class}, handler);
    }
}
