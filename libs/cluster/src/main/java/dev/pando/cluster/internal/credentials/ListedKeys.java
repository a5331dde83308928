package dev.pando.cluster.internal.credentials;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/// Presents a generated key, and trusts a peer if the fingerprint of its key is listed. The handshake proves that the
/// peer has the private key. Names, dates and signatures in its certificate do not count.
final class ListedKeys implements TlsCredentials {

    private static final String REMEDY =
            "check that both nodes use the same database and cluster name, and can reach the database";

    private final NodeKey own;
    private final SSLContext context;

    ListedKeys(NodeKey own, Predicate<String> isListed) {
        this.own = own;
        try {
            context = TlsCredentials.context(
                    new OwnKey(own.privateKey(), List.of(own.certificate())), new Verifier(isListed));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("tls cannot be set up: " + e.getMessage(), e);
        }
    }

    @Override
    public SSLContext ssl() {
        return context;
    }

    @Override
    public String whyRefused() {
        return "it does not find the key " + own.fingerprint() + " listed; " + REMEDY;
    }

    @Override
    public String toString() {
        return "Tls[generated key " + own.fingerprint() + "]";
    }

    private static final class Verifier extends X509ExtendedTrustManager {

        private final Predicate<String> isListed;

        Verifier(Predicate<String> isListed) {
            this.isListed = isListed;
        }

        private void check(X509Certificate[] chain) throws CertificateException {
            String fingerprint = NodeKey.fingerprint(chain[0].getPublicKey());
            if (!isListed.test(fingerprint)) {
                throw new CertificateException("its key " + fingerprint + " is not listed; " + REMEDY);
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String kind, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String kind, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String kind, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String kind, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
