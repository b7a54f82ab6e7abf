package io.biplane.junit;

import io.biplane.junit.instance.OtherTests;
import io.biplane.testbed.verdict.HistoryChecker;
import io.biplane.testbed.workload.Workload;

import org.junit.jupiter.api.extension.ExtendWith;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The workload of a test's clients, in place of the default reads and writes. A scenario file names
 * such classes itself, with {@code workload: shop.TicketSales} and {@code always:
 * [shop.SoldOnce(tickets)]}.
 *
 * <p>The load is named after the class: {@code TicketSales} becomes {@code ticket-sales}. Steps
 * refer to its first table as {@code main.ticket-sales}, whatever its SQL name is.
 */
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ExtendWith(OtherTests.class)
public @interface Clients {
    /** The workload. It needs a constructor without parameters. */
    Class<? extends Workload> value();

    /** Checkers of the clients' history. Each needs a constructor without parameters. */
    Class<? extends HistoryChecker>[] checkers() default {};

    /** Number of clients, each with one connection; at least 1. */
    int count() default 8;

    /**
     * Rate at which operations are due over all clients, regardless of answers, such as
     * {@code 50/s}. If empty, each client sends its next operation after the answer and
     * {@link Workload#pause}.
     */
    String rate() default "50/s";
}
