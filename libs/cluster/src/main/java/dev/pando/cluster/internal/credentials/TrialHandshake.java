package dev.pando.cluster.internal.credentials;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/// A handshake of a node with itself, in memory. The first one of a JVM loads the TLS stack, and takes several times
/// as long as later ones. Under a small CPU limit, a peer would give up before its end.
final class TrialHandshake {
    /// Holds all that one side sends in a row. The JDK limits a certificate chain to 32 KiB.
    private static final int FLIGHT_BYTES_MAX = 128 << 10;

    private TrialHandshake() {}

    /// @throws SSLException if two nodes with these credentials could not connect
    static void run(SSLContext context) throws SSLException {
        SSLEngine client = engine(context, true);
        SSLEngine server = engine(context, false);
        ByteBuffer hello = answer(client, ByteBuffer.allocate(0));
        ByteBuffer serverProof = answer(server, hello);
        ByteBuffer clientProof = answer(client, serverProof);
        var _ = answer(server, clientProof);
    }

    private static SSLEngine engine(SSLContext context, boolean isClient) throws SSLException {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(isClient);
        engine.setNeedClientAuth(true);
        engine.setEnabledProtocols(new String[] {TlsCredentials.PROTOCOL});
        engine.beginHandshake();
        return engine;
    }

    /// Runs an engine until it is done or needs more input, and returns its output.
    private static ByteBuffer answer(SSLEngine engine, ByteBuffer received) throws SSLException {
        ByteBuffer sent = ByteBuffer.allocate(FLIGHT_BYTES_MAX);
        ByteBuffer plaintext = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
        boolean progress = true;
        while (progress) {
            progress = switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> {
                    engine.getDelegatedTask().run();
                    yield true;
                }
                case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), sent).getStatus() == SSLEngineResult.Status.OK;
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN ->
                    engine.unwrap(received, plaintext).bytesConsumed() > 0;
                case FINISHED, NOT_HANDSHAKING -> false;
            };
        }
        return sent.flip();
    }
}
