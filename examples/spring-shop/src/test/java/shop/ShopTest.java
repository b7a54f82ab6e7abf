package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.ExpectedToFail;
import io.biplane.junit.Seed;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Fault;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.MockMvc;

/** Three customers place four orders each, under faults. */
class ShopTest {
    @Nested
    class Correct extends Shop {
        @BiplaneTest(seeds = 100)
        void sells(Chaos chaos) throws Exception {
            sellUnder(chaos.random());
        }
    }

    @Nested
    @Import(FaultyCheckouts.RetryInsideTheTransaction.class)
    class RetryInsideTheTransaction extends Shop {
        @BiplaneTest(seeds = 50)
        @Tag("search")
        @ExpectedToFail(value = "a failed commit is not retried", saying = "failed requests")
        void sells(Chaos chaos) throws Exception {
            sellUnder(chaos.random());
        }

        @BiplaneTest
        @Seed(1)
        @ExpectedToFail(value = "a failed commit is not retried", saying = "failed requests")
        void one_fault(Chaos chaos) throws Exception {
            sellUnder(chaos.failCommit("orders"));
        }
    }

    @Nested
    @Import(FaultyCheckouts.BlindRetry.class)
    class BlindRetry extends Shop {
        @BiplaneTest(seeds = 50)
        @Tag("search")
        @ExpectedToFail(value = "a customer is charged twice", saying = "charged twice")
        void sells(Chaos chaos) throws Exception {
            sellUnder(chaos.random());
        }

        @BiplaneTest
        @Seed(1)
        @ExpectedToFail(value = "a customer is charged twice", saying = "charged twice")
        void one_fault(Chaos chaos) throws Exception {
            sellUnder(chaos.loseCommitReply("payments"));
        }
    }

    @Nested
    @Import(FaultyCheckouts.MailBeforeTheCommit.class)
    class MailBeforeTheCommit extends Shop {
        @BiplaneTest(seeds = 50)
        @Tag("search")
        @ExpectedToFail(value = "a rolled-back order is confirmed", saying = "without an order")
        void sells(Chaos chaos) throws Exception {
            sellUnder(chaos.random());
        }

        @BiplaneTest
        @Seed(1)
        @ExpectedToFail(value = "a rolled-back order is confirmed", saying = "without an order")
        void one_fault(Chaos chaos) throws Exception {
            sellUnder(chaos.failCommit("orders"));
        }
    }

    @SpringBootTest
    @AutoConfigureMockMvc
    abstract static class Shop {
        @Autowired MockMvc mvc;
        @MockitoBean Mailer mailer;

        private ExecutorService threads;
        private SimClock clock;
        private Sql sql;
        private final Set<String> confirmed = new TreeSet<>();

        @BeforeEach
        void open(ExecutorService threads, SimClock clock, Sql sql) {
            this.threads = threads;
            this.clock = clock;
            this.sql = sql;
            doAnswer(call -> confirmed.add(call.getArgument(0).toString())).when(mailer).confirm(any());
        }

        void sellUnder(Fault faults) throws Exception {
            var customers = Stream.of("a", "b", "c").map(this::customer).toList();
            List<String> failed = new ArrayList<>();
            for (var customer : threads.invokeAll(customers)) failed.addAll(customer.get());
            faults.heal();
            clock.await(faults::isOver).within("60s");
            clock.await(() -> column("SELECT number FROM outbox").isEmpty()).within("60s");

            assertEquals(List.of(), failed, "failed requests");
            assertEquals(Set.of(), column("SELECT request FROM payments GROUP BY request HAVING count(*) > 1"),
                    "requests that were charged twice");
            assertEquals(12, column("SELECT request FROM orders").size(), "orders");
            assertEquals(column("SELECT request FROM orders"), column("SELECT request FROM payments"), "paid orders");
            Set<String> numbers = column("SELECT number FROM orders");
            assertEquals(List.of(), numbers.stream().filter(one -> !confirmed.contains(one)).toList(),
                    "orders without a confirmation");
            assertEquals(List.of(), confirmed.stream().filter(one -> !numbers.contains(one)).toList(),
                    "confirmations without an order");
        }

        /** Returns the requests that failed. */
        private Callable<List<String>> customer(String name) {
            return () -> {
                List<String> failed = new ArrayList<>();
                for (int i = 1; i <= 4; i++) {
                    var result = mvc.perform(put("/orders/" + name + i).param("sku", "tea")).andReturn();
                    if (result.getResponse().getStatus() != 200) failed.add(name + i);
                    Thread.sleep(200);
                }
                return failed;
            };
        }

        private Set<String> column(String query) {
            return new TreeSet<>(sql.query(query).stream().map(row -> row.getFirst().toString()).toList());
        }
    }
}
