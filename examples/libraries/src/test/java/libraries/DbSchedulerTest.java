package libraries;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerName;
import com.github.kagkarlsson.scheduler.task.TaskDescriptor;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import io.biplane.junit.BiplaneTest;
import io.biplane.junit.sim.*;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * db-scheduler "guarantees execution by single scheduler instance". An execution whose heartbeats stop is dead, and "by default
 * dead executions are rescheduled to now()". Source: https://github.com/kagkarlsson/db-scheduler
 */
class DbSchedulerTest {
    private static final TaskDescriptor<Void> MAIL = TaskDescriptor.of("mail");
    private static final int TASKS = 8;

    @BiplaneTest(seeds = 100)
    void each_task_runs_on_one_instance_and_none_is_lost(Database db, Apps apps, Chaos chaos, SimClock clock) throws Exception {
        Databases.createSchema(db, "db-scheduler.sql");
        var ledger = new Ledger(clock);
        var a = apps.start("a", own -> start(own, "a", ledger));
        apps.start("b", own -> start(own, "b", ledger));
        apps.start("c", own -> start(own, "c", ledger));
        a.run(scheduler -> {
            for (int i = 0; i < TASKS; i++) {
                scheduler.scheduleIfNotExists(MAIL.instance("mail-" + i).scheduledTo(Instant.now().plusMillis(500 + 200 * i)));
            }
        });

        Faults.strike(chaos, clock, apps.get(ledger.awaitWorker()));
        clock.await(() -> ledger.finishedJobs() == TASKS).within("1m");

        assertEquals(List.of(), ledger.overlaps());
    }

    /** An execution is dead after four seconds without a heartbeat. */
    private static Scheduler start(Database db, String name, Ledger ledger) {
        var task = Tasks.oneTime(MAIL).execute((mail, _) -> ledger.work(mail.getId(), name));
        Scheduler scheduler = Scheduler.create(Databases.pool(db), task)
                .schedulerName(new SchedulerName.Fixed(name))
                .threads(2)
                .pollingInterval(Duration.ofMillis(500))
                .heartbeatInterval(Duration.ofSeconds(1))
                .missedHeartbeatsLimit(4)
                .build();
        scheduler.start();
        return scheduler;
    }
}
