package dev.pando.core;

import dev.pando.core.internal.LogText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports the abnormal end of a process, once: why, at which message, and who had started it.
///
/// Messages are written as their `toString` says, cut to a length; types that hold personal data hide it there.
final class CrashLog {

    private static final Logger log = LoggerFactory.getLogger(Node.class);
    private static final int ANCESTORS_MAX = 10;

    static void write(LocalProcess process, Throwable thrown) {
        try {
            log.error("{} crashed{}{}", process, atMessage(process), ancestry(process), thrown);
        } catch (RuntimeException | Error e) {
            // An exception that cannot even be printed must not hide the crash.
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
