package libraries;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.sim.*;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.springframework.batch.core.BatchStatus;
import org.springframework.batch.core.configuration.support.MapJobRegistry;
import org.springframework.batch.core.job.Job;
import org.springframework.batch.core.job.JobExecution;
import org.springframework.batch.core.job.builder.JobBuilder;
import org.springframework.batch.core.job.parameters.JobParameters;
import org.springframework.batch.core.job.parameters.JobParametersBuilder;
import org.springframework.batch.core.launch.support.TaskExecutorJobOperator;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.repository.support.JdbcJobRepositoryFactoryBean;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.infrastructure.item.support.AbstractItemCountingItemStreamItemReader;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;

/**
 * In Spring Batch, "if two processes try to launch the same job at the same time, only one succeeds". After an abrupt shutdown,
 * "it is possible to recover such a job execution" and restart it. Source: the reference manual, "Transaction Configuration for
 * the JobRepository" and "Recovering a job".
 */
@Nodes(1)
class BatchTest {
    private static final int ITEMS = 6;
    private static final JobParameters TODAY = new JobParametersBuilder().addString("day", "2026-01-01").toJobParameters();

    @BiplaneTest(seeds = 100)
    void a_job_is_launched_once_and_its_restart_writes_each_item_once(
            Database db, Apps apps, ExecutorService threads, Chaos chaos, SimClock clock, Sql sql) throws Exception {
        Databases.createSchema(db, "org/springframework/batch/core/schema-postgresql.sql");
        sql.execute("CREATE TABLE copied (item INT8)");
        // After a power loss, an open transaction keeps its locks until the keep-alive fails.
        sql.execute("SET CLUSTER SETTING server.sql_tcp_keep_alive.interval = '1s'");
        var ledger = new Ledger(clock);
        var a = apps.start("a", own -> new Copier(own, "a", ledger));
        var b = apps.start("b", own -> new Copier(own, "b", ledger));

        List<Future<JobExecution>> launches = List.of(threads.submit(() -> a.call(Copier::launch)), threads.submit(() -> b.call(Copier::launch)));
        var winner = ledger.awaitWorker().equals("a") ? a : b;
        // A broken connection is left out: by design, it leaves the job UNKNOWN until somebody intervenes.
        chaos.oneOf(
                () -> chaos.kill(winner),
                () -> chaos.powerOff(winner),
                () -> chaos.beforeCommit(4).kill(winner),
                () -> chaos.afterCommit(4).kill(winner),
                () -> chaos.failCommit("copied", 3));
        clock.await(() -> launches.stream().allMatch(Future::isDone)).within("1m");
        chaos.healAll();
        assertEquals(List.of(List.of(1L)), sql.query("SELECT count(*) FROM batch_job_execution"));

        assertEquals(BatchStatus.COMPLETED, (winner == a ? b : a).call(Copier::finish).getStatus());
        assertEquals(LongStream.rangeClosed(1, ITEMS).mapToObj(List::of).toList(), sql.query("SELECT item FROM copied ORDER BY item"));
    }

    /** One instance of an application whose job copies numbers into a table, two per transaction. */
    private static final class Copier {
        private final TaskExecutorJobOperator operator = new TaskExecutorJobOperator();
        private final JobRepository repository;
        private final Job job;

        Copier(Database db, String name, Ledger ledger) throws Exception {
            DataSource pool = Databases.pool(db);
            var transactions = new JdbcTransactionManager(pool);
            var repositories = new JdbcJobRepositoryFactoryBean();
            repositories.setDataSource(pool);
            repositories.setTransactionManager(transactions);
            repositories.afterPropertiesSet();
            repository = repositories.getObject();

            var jdbc = new JdbcTemplate(pool);
            var step = new StepBuilder("copy", repository)
                    .<Integer, Integer>chunk(2)
                    .transactionManager(transactions)
                    .reader(new Numbers())
                    .writer(chunk -> {
                        chunk.forEach(item -> jdbc.update("INSERT INTO copied VALUES (?)", item));
                        ledger.work("copy", name);
                    })
                    .build();
            job = new JobBuilder("copy", repository).start(step).build();

            var registry = new MapJobRegistry();
            registry.register(job);
            operator.setJobRepository(repository);
            operator.setJobRegistry(registry);
            operator.afterPropertiesSet();
        }

        JobExecution launch() throws Exception {
            return operator.start(job, TODAY);
        }

        JobExecution finish() throws Exception {
            JobExecution last = repository.getLastJobExecution("copy", TODAY);
            return last.getStatus() == BatchStatus.COMPLETED ? last : operator.restart(operator.recover(last));
        }
    }

    /** Its base class saves the position with each chunk. */
    private static final class Numbers extends AbstractItemCountingItemStreamItemReader<Integer> {
        Numbers() {
            setName("numbers");
            setMaxItemCount(ITEMS);
        }

        @Override
        protected Integer doRead() {
            return getCurrentItemCount();
        }

        @Override
        protected void doOpen() {}

        @Override
        protected void doClose() {}
    }
}
