package dev.pando.cluster.internal.credentials;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Does both sides of a TLS handshake with the keys and certificates that were read last, and reads them again when
/// their files change. [dev.pando.cluster.Tls] is its public side.
public final class TlsContext {

    private static final Logger log = LoggerFactory.getLogger("dev.pando.cluster.Cluster");
    private static final String PROTOCOL = "TLSv1.3";

    private final WatchedFiles<Loaded> files;
    private @Nullable String warned;

    private record Loaded(SSLContext context, TlsIdentity identity) {}

    private TlsContext(List<Path> files, Supplier<Loaded> reader) {
        this.files = new WatchedFiles<>(files, reader);
    }

    /// See [dev.pando.cluster.Tls#pem].
    public static TlsContext pem(Path certificate, Path key, Path ca) {
        return new TlsContext(List.of(certificate, key, ca), () -> {
            List<X509Certificate> chain = TlsFiles.certificates("tls.certificate", certificate);
            return load(
                    new TlsIdentity("tls.certificate", certificate, chain, TlsFiles.key(key, chain.getFirst())),
                    new TlsIdentity.Trust("tls.ca", ca, TlsFiles.certificates("tls.ca", ca)));
        });
    }

    /// See [dev.pando.cluster.Tls#pkcs12].
    public static TlsContext pkcs12(Path keyStore, Path trustStore, String password) {
        return new TlsContext(
                List.of(keyStore, trustStore),
                () -> load(
                        TlsFiles.identity("tls.keyStore", keyStore, password),
                        TlsFiles.trust("tls.trustStore", trustStore, password)));
    }

    private static Loaded load(TlsIdentity identity, TlsIdentity.Trust given) {
        identity.check();
        TlsIdentity.Trust trust = given.valid();
        try {
            KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
            // The store lives in memory only, and its password protects nothing.
            keys.init(identity.store(new char[0]), new char[0]);
            TlsVerifier verifier = TlsVerifier.of(trust);
            identity.checkSigned(verifier.jdk(), trust);
            SSLContext context = SSLContext.getInstance(PROTOCOL);
            context.init(keys.getKeyManagers(), new TrustManager[] {verifier}, null);
            // Limits session resumption, which presents no certificate, although that may have expired since. The
            // unit is seconds, and 0 means unlimited.
            context.getServerSessionContext().setSessionTimeout(1);
            context.getClientSessionContext().setSessionTimeout(1);
            return new Loaded(context, identity);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("tls cannot be set up: " + e.getMessage(), e);
        }
    }

    /// Reads the files again if they have changed, and warns when this node's certificate ends soon or has ended. An
    /// engine calls this every second.
    public synchronized void refresh(Instant now) {
        boolean changed = files.look();
        TlsIdentity identity = files.value().identity();
        if (changed) {
            log.info("{} have been read again: new connections use {}", this, identity);
        }
        String state = identity.toString();
        if (identity.endsSoon(now) && !state.equals(warned)) {
            warned = state;
            log.warn(
                    "{}: {}, and there is no new one. Renew it: without a valid certificate a node connects to no"
                            + " other",
                    identity.option(),
                    state);
        }
    }

    /// The connecting side of a connection, after its handshake. The other side has shown a certificate that is
    /// trusted, and may still refuse this node's.
    ///
    /// @param connected is closed with it
    public SSLSocket client(Socket connected) throws IOException {
        SSLSocket socket = socket((SSLSocket) ssl().getSocketFactory()
                .createSocket(connected, connected.getInetAddress().getHostAddress(), connected.getPort(), true));
        socket.startHandshake();
        return socket;
    }

    /// The server's side of a connection, after the handshake. Blocks until the other side has shown a certificate
    /// that is trusted.
    ///
    /// @throws SSLException when it shows none, or another one
    public Socket server(Socket accepted) throws IOException {
        SSLSocketFactory factory = ssl().getSocketFactory();
        SSLSocket socket = socket((SSLSocket) factory.createSocket(accepted, null, true));
        socket.setNeedClientAuth(true);
        socket.startHandshake();
        return socket;
    }

    /// Explains a connection failure to this node's operator.
    public TlsFailure explain(IOException failure) {
        return TlsFailure.of(failure, files.value().identity());
    }

    private static SSLSocket socket(SSLSocket socket) {
        socket.setEnabledProtocols(new String[] {PROTOCOL});
        return socket;
    }

    /// The files, and no secret.
    @Override
    public String toString() {
        return "Tls" + files.files();
    }

    /// Of the files that were read last.
    public SSLContext ssl() {
        return files.value().context();
    }
}
