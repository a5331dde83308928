package dev.pando.core;

import dev.pando.core.internal.LogText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the abnormal exit of a process once, with the reason, the last message and the parent.
///
/// Messages are logged with `toString` and truncated. A type that holds personal data should omit it from
/// `toString`.
final class CrashLog {

    private static final Logger log = LoggerFactory.getLogger(Node.class);
    private static final int ANCESTORS_MAX = 10;

    static void write(LocalProcess process, Throwable thrown) {
        try {
            log.error("{} crashed{}{}", process, atMessage(process), ancestry(process), thrown);
        } catch (RuntimeException | Error e) {
            // An exception whose `toString` or `getMessage` throws must not hide the crash.
            log.error("{} crashed of {}", process, thrown.getClass().getName());
        }
    }

    private static String atMessage(LocalProcess process) {
        return process.lastMessage()
                .map(message -> " at message " + LogText.text(message))
                .orElse("");
    }

    private static String ancestry(LocalProcess process) {
        StringBuilder text = new StringBuilder();
        LocalProcess ancestor = process.parent().orElse(null);
        for (int i = 0; ancestor != null && i < ANCESTORS_MAX; i++) {
            text.append(i == 0 ? ", started by " : ", by ").append(ancestor);
            ancestor = ancestor.parent().orElse(null);
        }
        return text.toString();
    }

    private CrashLog() {}
}
