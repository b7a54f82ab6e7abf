package libraries;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.sim.*;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import javax.sql.DataSource;
import org.quartz.*;
import org.quartz.impl.DirectSchedulerFactory;
import org.quartz.impl.SchedulerRepository;
import org.quartz.impl.jdbcjobstore.JobStoreTX;
import org.quartz.impl.jdbcjobstore.PostgreSQLDelegate;
import org.quartz.simpl.SimpleThreadPool;
import org.quartz.utils.ConnectionProvider;
import org.quartz.utils.DBConnectionManager;

/**
 * In a Quartz cluster, "only one node will fire the job for each firing". When a node fails, jobs that request recovery "will be
 * re-executed by the remaining nodes".
 * Source: https://quartz-scheduler.org/documentation/quartz-2.3.0/configuration/ConfigJDBCJobStoreClustering.html
 */
@Nodes(1)
class QuartzTest {
    private static final int JOBS = 6;

    /** The jobs that their own triggers have fired, which leaves out recoveries. */
    private final List<String> fired = new ArrayList<>();

    public record Mail(Ledger ledger, List<String> fired, String instance) implements Job {
        @Override
        public void execute(JobExecutionContext context) {
            String job = context.getJobDetail().getKey().getName();
            if (!context.isRecovering()) {
                fired.add(job);
            }
            ledger.work(job, instance);
        }
    }

    private record Connections(DataSource pool) implements ConnectionProvider {
        @Override
        public Connection getConnection() throws SQLException {
            return pool.getConnection();
        }

        @Override
        public void initialize() {}

        @Override
        public void shutdown() {}
    }

    @BiplaneTest(seeds = 100)
    void each_trigger_fires_once_and_no_job_is_lost(Database db, Apps apps, Chaos chaos, SimClock clock) throws Exception {
        Databases.createSchema(db, "org/quartz/impl/jdbcjobstore/tables_postgres.sql");
        var ledger = new Ledger(clock);
        var a = apps.start("a", own -> start(own, "a", ledger));
        apps.start("b", own -> start(own, "b", ledger));
        a.run(scheduler -> {
            Instant first = Instant.now().plusSeconds(1);
            for (int i = 0; i < JOBS; i++) {
                scheduler.scheduleJob(
                        JobBuilder.newJob(Mail.class).withIdentity("mail-" + i).requestRecovery().build(),
                        TriggerBuilder.newTrigger().withIdentity("mail-" + i).startAt(Date.from(first.plusMillis(200 * i))).build());
            }
        });

        Faults.strike(chaos, clock, apps.get(ledger.awaitWorker()));
        clock.await(() -> ledger.finishedJobs() == JOBS).within("1m");

        assertEquals(fired.stream().distinct().toList(), fired);
        assertEquals(List.of(), ledger.overlaps());
    }

    private Scheduler start(Database db, String name, Ledger ledger) throws Exception {
        var store = new JobStoreTX();
        store.setDataSource(name);
        store.setDriverDelegateClass(PostgreSQLDelegate.class.getName());
        store.setIsClustered(true);
        store.setClusterCheckinInterval(1_000);
        store.setDbRetryInterval(1_000);
        store.setAcquireTriggersWithinLock(true);

        // Quartz keeps data sources and schedulers in static maps, which all instances share. Run its seeds one at a time.
        DBConnectionManager.getInstance().addConnectionProvider(name, new Connections(Databases.pool(db)));
        var factory = DirectSchedulerFactory.getInstance();
        factory.createScheduler("mailer", name, new SimpleThreadPool(2, Thread.NORM_PRIORITY), store, null, 0, 1_000, 1_000);
        Scheduler scheduler = factory.getScheduler("mailer");
        SchedulerRepository.getInstance().remove("mailer");

        scheduler.setJobFactory((_, _) -> new Mail(ledger, fired, name));
        scheduler.start();
        return scheduler;
    }
}
