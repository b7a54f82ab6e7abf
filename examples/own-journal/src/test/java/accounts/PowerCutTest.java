package accounts;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;

import io.biplane.base.random.SimRandom;
import io.biplane.junit.BiplaneTest;
import io.biplane.junit.ExpectedToFail;
import io.biplane.junit.sim.SimClock;
import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.sim.Host;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.storage.journal.PersistencePlugins;

import java.util.ArrayList;
import java.util.List;

/** The power goes twice while a customer pays in. */
class PowerCutTest {
    /** The application's own, with plugins on the simulated machine's disk. */
    private static final Config CONFIG = PersistencePlugins.simulated(
            "bank", ConfigFactory.parseResources("application.conf"));

    private final Simulation simulation;
    private final SimClock clock;
    private final SimRandom random;

    PowerCutTest(Simulation simulation, SimClock clock, SimRandom random) {
        this.simulation = simulation;
        this.clock = clock;
        this.random = random;
    }

    /** What was not synced is gone, or there in part. */
    @BiplaneTest(seeds = 15)
    void what_was_confirmed_is_there() {
        payInWhileThePowerGoes(new HostFault.TornTails());
    }

    @BiplaneTest(seeds = 1)
    @ExpectedToFail("the device says that it has synced, and has not")
    void not_on_a_device_that_lies() {
        payInWhileThePowerGoes(new HostFault.LostSyncs());
    }

    private void payInWhileThePowerGoes(HostFault disk) {
        Host bank = simulation.addHost("bank", HostSpec.defaults());
        bank.begin(disk);
        long confirmed = 0;
        for (int life = 1; life <= 3; life++) {
            var account = bank.boot(machine -> Account.create("anna"), CONFIG);
            List<Account.Balance> balances = new ArrayList<>();
            simulation
                    .addHost("customer-" + life, HostSpec.defaults())
                    .boot(machine -> Customer.create(account, balances));
            clock.await(() -> !balances.isEmpty()).within("10s");
            long found = balances.get(0).cents();
            // The booking that was under way may have been stored, and nobody told.
            assertTrue(
                    found == confirmed || found == confirmed + 1,
                    confirmed + " cents were confirmed, and " + found + " are there");
            clock.run(random.between(1, 200) + "ms");
            confirmed = balances.get(balances.size() - 1).cents();
            bank.powerOff();
        }
    }
}
