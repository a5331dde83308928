package dev.pando.cluster.internal.credentials;

import java.security.GeneralSecurityException;
import java.time.Instant;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/// What a node presents in a TLS handshake, and which peers it trusts.
sealed interface TlsCredentials permits CertificateFiles, ListedKeys {

    String PROTOCOL = "TLSv1.3";

    /// The context for new connections.
    SSLContext ssl();

    /// Describes this node's certificate after a peer has refused it, with the remedy.
    String whyRefused();

    default void refresh(Instant now) {}

    static SSLContext context(OwnKey key, TrustManager trust) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance(PROTOCOL);
        context.init(new KeyManager[] {key}, new TrustManager[] {trust}, null);
        // Limits session resumption, which presents no certificate, although that may no longer be trusted. The
        // unit is seconds, and 0 means unlimited.
        context.getServerSessionContext().setSessionTimeout(1);
        context.getClientSessionContext().setSessionTimeout(1);
        return context;
    }
}
