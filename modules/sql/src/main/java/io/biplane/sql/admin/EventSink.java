package io.biplane.sql.admin;

import io.biplane.base.async.Promise;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** Writes rows of a virtual cluster's {@code system.eventlog}. */
@NullMarked
public interface EventSink {
    /** @param info a JSON object */
    record Event(String type, String info) {}

    Promise<?> write(List<Event> events);
}
