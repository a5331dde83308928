package dev.pando.bench.entities;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/// Reads the kernel's counters of TCP sockets, with Linux's `ss`.
final class TcpTraffic {

    /// What the open sockets of this process have received, from peers and the database alike. Empty without `ss`.
    static OptionalLong bytesReceived() {
        Pattern own = Pattern.compile("pid=" + ProcessHandle.current().pid() + ",.* bytes_received:(\\d+)");
        ProcessBuilder ss = new ProcessBuilder("ss", "--tcp", "--info", "--numeric", "--processes", "--oneline")
                .redirectError(Redirect.DISCARD);
        try (var output = ss.start().getInputStream()) {
            return own.matcher(new String(output.readAllBytes(), StandardCharsets.UTF_8))
                    .results()
                    .mapToLong(socket -> Long.parseLong(socket.group(1)))
                    .reduce(Long::sum);
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }

    private TcpTraffic() {}
}
