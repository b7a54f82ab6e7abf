package shop;

import static io.biplane.junit.Faults.EVERY_COMMIT;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.ExpectedToFail;
import io.biplane.junit.Nodes;
import org.junit.jupiter.api.Nested;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.MockMvc;

/** The one call of {@link OrdersTest}, to two faulty forms of the service. */
class FaultyOrdersTest {
    @Nested
    @Import(FaultyCheckouts.RetryInsideTheTransaction.class)
    class RetryInsideTheTransaction extends Shop {
        @BiplaneTest(faults = EVERY_COMMIT)
        @ExpectedToFail(value = "the retry runs in the failed transaction", saying = "Retried inside the transaction")
        void a_customer_orders() throws Exception {
            order();
        }
    }

    @Nested
    @Import(FaultyCheckouts.BlindRetry.class)
    class BlindRetry extends Shop {
        @BiplaneTest(faults = EVERY_COMMIT)
        @ExpectedToFail(value = "a customer is charged twice", saying = "Applied twice: payments has 1 row more")
        void a_customer_orders() throws Exception {
            order();
        }
    }

    @SpringBootTest
    @AutoConfigureMockMvc
    @Nodes(1) // These faults strike connections, and one node keeps the runs short.
    abstract static class Shop {
        @Autowired MockMvc mvc;
        @MockitoBean Mailer mailer;

        void order() throws Exception {
            mvc.perform(put("/orders/r1").param("sku", "tea")).andExpect(status().isOk());
        }
    }
}
