package dev.pando.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.Pando;
import dev.pando.spring.test.PandoTest;
import dev.pando.tools.Poll;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;

@PandoTest(properties = "shop.report=1s")
@Import(Mailer.class)
final class SliceTest {

    @Test
    void scannedEntitiesAndActionsRunWithImportedBeans(@Autowired Pando pando, @Autowired Mailer mailer) {
        assertThat(pando.call(new Counter("ada"), new Counter.Add(2))).isEqualTo(2);
        assertThat(pando.call(new Counter("ada"), new Counter.Report())).isEqualTo("shop@example.org");
        Poll.until(() -> mailer.sent().contains("ada has 2"));
    }

    @Test
    void aMissingResourceAsksForABean(@Autowired Pando pando) {
        assertThatThrownBy(() -> pando.node().resources().get(DataSource.class))
                .hasMessageContainingAll("javax.sql.DataSource", "define a bean");
    }

    @Test
    void theSliceHasNoDatabaseAndNoOtherComponents(ApplicationContext context) {
        assertThat(context.getBeanNamesForType(DataSource.class)).isEmpty();
        assertThat(context.getBeanNamesForType(ShopController.class)).isEmpty();
        assertThat(context.getEnvironment().getProperty("shop.report")).isEqualTo("1s");
    }
}
