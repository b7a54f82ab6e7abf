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
 * What the clients of a test do, in place of the reads and writes that it has without this. A
 * scenario file names such classes itself, by {@code workload: shop.TicketSales} and {@code always:
 * [shop.SoldOnce(tickets)]}.
 *
 * <p>The load is called as the class: {@code TicketSales} is {@code ticket-sales}, and its first
 * table is {@code main.ticket-sales} to steps, whatever it is called in SQL.
 */
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ExtendWith(OtherTests.class)
public @interface Clients {
    /** What each client does next. It has a constructor without parameters. */
    Class<? extends Workload> value();

    /** What has to hold of all that the clients saw. Each has a constructor without parameters. */
    Class<? extends HistoryChecker>[] checkers() default {};

    /** How many clients, each with a connection; at least 1. */
    int count() default 8;

    /**
     * Operations that are due over all clients, whatever the answers: {@code 50/s}. Empty: each
     * client goes on when it has its answer and has thought for {@link Workload#pause}.
     */
    String rate() default "50/s";
}
