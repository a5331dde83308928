package dev.pando.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.spring.test.AutoConfigurePando;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

@WebMvcTest(ShopController.class)
@AutoConfigurePando
@Tag("slow")
final class WebMvcSliceTest {

    @Test
    void aControllerCallsEntitiesInMemory(@Autowired MockMvcTester mvc) {
        assertThat(mvc.get().uri("/add/ada/3")).hasBodyTextEqualTo("3");
        assertThat(mvc.get().uri("/fail/UNAVAILABLE")).hasStatus(503);
    }
}
