package dev.pando;

import dev.pando.entities.internal.commit.GroupDatabase;
import dev.pando.sql.internal.jdbc.Product;
import dev.pando.tools.Logs;
import dev.pando.tools.Poll;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.slf4j.event.Level;

@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
final class FailingPollsTest {

    @Test
    void pollsThatKeepFailingWarnWithTheirCauseWhileTheLeaseIsRenewed(@TempDir Path folder) throws Exception {
        try (var shop = new Shop(Product.POSTGRES, folder);
                Logs logged = Logs.capture(Level.WARN, GroupDatabase.class)) {
            shop.execute("alter table pando_entity_item rename to hidden");

            for (String task : List.of("find due messages and timers", "find due jobs")) {
                Poll.until(task, () -> !logged.with(task, "pando_entity_item").isEmpty());
            }
        }
    }
}
