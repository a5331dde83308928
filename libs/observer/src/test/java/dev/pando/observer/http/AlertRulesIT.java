package dev.pando.observer.http;

import dev.pando.tools.Command;
import dev.pando.tools.Tools;
import org.junit.jupiter.api.Test;

/// The shipped alert rules, in the virtual time of `promtool`.
final class AlertRulesIT {
    @Test
    void faultsFireAlertsAndRollingRestartsDoNot() throws Exception {
        Command.of(Tools.program("promtool"), "test", "rules", "src/test/resources/alerts-test.yml")
                .mergeErrors()
                .run()
                .assertSuccess();
    }
}
