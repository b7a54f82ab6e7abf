package io.biplane.sql.ast;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * A statement on the jobs or schedules whose ids a query returns. A plain SHOW JOBS is no such
 * statement: the parser turns it into a query of {@code crdb_internal.jobs}, as CockroachDB does.
 */
@NullMarked
public sealed interface JobStatement extends Statement {
    /** The columns of SHOW JOBS, which are the first ones of {@code crdb_internal.jobs}. */
    List<String> SHOWN_COLUMNS = List.of(
            "job_id",
            "job_type",
            "description",
            "user_name",
            "status",
            "running_status",
            "created",
            "started",
            "finished",
            "modified",
            "fraction_completed",
            "error",
            "coordinator_id");

    /** Returns one integer column. */
    Statement.Select ids();

    /** The statement's first words. */
    String tag();

    enum Command {
        PAUSE,
        RESUME,
        CANCEL
    }

    /** {@code PAUSE | RESUME | CANCEL JOB[S]}. */
    record ControlJobs(Command command, Statement.Select ids) implements JobStatement {
        @Override
        public String tag() {
            return command + " JOBS";
        }
    }

    enum ScheduleCommand {
        PAUSE,
        RESUME,
        DROP
    }

    /** {@code PAUSE | RESUME | DROP SCHEDULE[S]}. */
    record ControlSchedules(ScheduleCommand command, Statement.Select ids) implements JobStatement {
        @Override
        public String tag() {
            return command + " SCHEDULES";
        }
    }

    /** {@code SHOW JOB[S] WHEN COMPLETE}. */
    record AwaitJobs(Statement.Select ids) implements JobStatement {
        @Override
        public String tag() {
            return "SHOW JOBS WHEN COMPLETE";
        }
    }
}
