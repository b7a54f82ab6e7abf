package shop;

import static io.biplane.junit.Faults.EVERY_COMMIT;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import io.biplane.junit.BiplaneTest;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.MockMvc;

@SpringBootTest
@AutoConfigureMockMvc
class OrdersTest {
    @Autowired MockMvc mvc;
    @MockitoBean Mailer mailer;

    @BiplaneTest(faults = EVERY_COMMIT)
    void a_customer_orders() throws Exception {
        mvc.perform(put("/orders/r1").param("sku", "tea")).andExpect(status().isOk());
    }
}
