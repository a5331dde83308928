package dev.pando;

import dev.pando.ContentionRun.Latencies;
import dev.pando.ContentionShape.Role;
import dev.pando.postgres.PgBouncer;
import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.tools.Tools;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Compares writes at locks with plain JDBC. Both run at the same time, and so see the same load of the machine. It
/// judges by failures, and prints the latencies.
@Tag("thorough")
@Timeout(1800)
final class ContentionIT {

    /// More would saturate two processors, and measure those instead of the locks.
    private static final Semaphore SHAPES_AT_ONCE = new Semaphore(2, true);

    @ParameterizedTest
    @EnumSource
    @Execution(ExecutionMode.CONCURRENT)
    void writesFailNoBystanderAndNoMoreContendersThanPlainJdbc(ContentionShape shape, @TempDir Path folder)
            throws Exception {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        Tools.need(!shape.usesPgBouncer() || PgBouncer.program().isPresent(), PgBouncer.MISSING);
        SHAPES_AT_ONCE.acquire();
        try (var pooler = shape.usesPgBouncer() ? PgBouncer.start(folder, SharedPostgres.newDatabase()) : null;
                var withEntities = new ContentionRun(shape, true, pooler);
                var withJdbc = new ContentionRun(shape, false, pooler)) {
            var control = withJdbc.start();
            List<Latencies> pando = withEntities.start().get();
            List<Latencies> jdbc = control.get();

            var softly = new SoftAssertions();
            for (int i = 0; i < shape.arrivals.size(); i++) {
                Role role = shape.arrivals.get(i).role();
                String row = shape + " | " + role + " | Pando: " + pando.get(i) + " | JDBC: " + jdbc.get(i);
                IO.println(row);
                if (role != Role.STUCK && role != Role.EXCESS) {
                    softly.assertThat(pando.get(i).failed())
                            .as(row)
                            .isLessThanOrEqualTo(
                                    role == Role.BYSTANDER ? 0 : jdbc.get(i).failed());
                }
            }
            softly.assertAll();
        } finally {
            SHAPES_AT_ONCE.release();
        }
    }
}
