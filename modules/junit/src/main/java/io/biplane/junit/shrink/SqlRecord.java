package io.biplane.junit.shrink;

import io.biplane.testbed.detail.ConnectionLane;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * What an application's connections did in one run.
 *
 * @param summary the sections of a failure's message, each after an empty line
 * @param log the text of the statement log; empty if the run has no folder
 * @param lanes for the report; none if the run has no folder
 */
@NullMarked
public record SqlRecord(String summary, String log, List<ConnectionLane> lanes) {
    /** The statement log's name in a run's folder. */
    public static final String LOG_FILE = "statements.log";

    /** Of a test without an application. */
    public static final SqlRecord NONE = new SqlRecord("", "", List.of());
}
