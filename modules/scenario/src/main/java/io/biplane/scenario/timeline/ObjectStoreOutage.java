package io.biplane.scenario.timeline;

import io.biplane.scenario.timeline.VerbFacts.Cost;
import io.biplane.scenario.timeline.VerbFacts.Course;
import io.biplane.scenario.timeline.VerbFacts.Role;

import org.jspecify.annotations.NullMarked;

/** {@code object_store_outage}: every request to the object store fails, from all clusters. */
@NullMarked
@Declared(
        word = "object_store_outage",
        role = Role.FAULT,
        course = Course.LASTS,
        cost = Cost.NONE,
        doc =
                "Every request to the object store (s3://) fails. A write in flight may have happened nevertheless.")
public record ObjectStoreOutage() implements Verb {}
