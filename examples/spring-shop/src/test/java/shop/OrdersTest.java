package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Sql;
import java.util.List;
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

    @BiplaneTest(seeds = 100)
    void an_order_is_placed_once(Chaos chaos, Sql sql) throws Exception {
        chaos.loseCommitReply();
        mvc.perform(put("/orders/r1").param("sku", "tea")).andExpect(status().isOk());
        assertEquals(List.of(List.of(1L)), sql.query("SELECT count(*) FROM orders"));
    }
}
