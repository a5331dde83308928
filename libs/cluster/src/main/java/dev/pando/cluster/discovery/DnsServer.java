package dev.pando.cluster.discovery;

import java.io.IOException;
import java.io.Serial;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;

/// One DNS server. An error response counts as a failure, so that the next server is asked, as with the system's
/// resolver. The library would treat it as the answer.
final class DnsServer extends SimpleResolver {

    private static final List<Integer> UNABLE = List.of(Rcode.SERVFAIL, Rcode.REFUSED, Rcode.NOTIMP);

    /// An error response of a server.
    static final class Unable extends IOException {
        @Serial
        private static final long serialVersionUID = 1;

        final String rcode;

        private Unable(int rcode) {
            super(Rcode.string(rcode));
            this.rcode = Rcode.string(rcode);
        }
    }

    DnsServer(InetSocketAddress address) {
        super(address);
    }

    @Override
    public CompletionStage<Message> sendAsync(Message query, Executor executor) {
        return super.sendAsync(query, executor).thenApply(answer -> {
            if (UNABLE.contains(answer.getRcode())) {
                throw new CompletionException(new Unable(answer.getRcode()));
            }
            return answer;
        });
    }
}
