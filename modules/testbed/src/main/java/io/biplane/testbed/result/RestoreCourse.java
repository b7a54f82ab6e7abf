package io.biplane.testbed.result;

import org.jspecify.annotations.NullMarked;

/**
 * What happened to a restore that moves clients.
 *
 * @param step the id of the step as written, which names its metrics
 * @param to the restored virtual cluster
 * @param failover its figures; the failover time is that of the restored backup
 */
@NullMarked
public record RestoreCourse(String step, String to, StreamCourse.Failover failover) {}
