package dev.pando.cluster.internal.credentials;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;

/// Checks the certificates of other nodes as the JDK does. For a bad one, the error names its subject and the
/// remedy.
final class TlsVerifier extends X509ExtendedTrustManager {

    private final X509ExtendedTrustManager jdk;
    private final TlsIdentity.Trust trust;

    private TlsVerifier(X509ExtendedTrustManager jdk, TlsIdentity.Trust trust) {
        this.jdk = jdk;
        this.trust = trust;
    }

    static TlsVerifier of(TlsIdentity.Trust trust) throws GeneralSecurityException, IOException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(trust.store());
        for (TrustManager manager : factory.getTrustManagers()) {
            if (manager instanceof X509ExtendedTrustManager x509) {
                return new TlsVerifier(x509, trust);
            }
        }
        throw new IllegalStateException("every JDK has a manager for X.509");
    }

    /// The manager whose reasons are those of the JDK.
    X509ExtendedTrustManager jdk() {
        return jdk;
    }

    @FunctionalInterface
    private interface Check {
        void run() throws CertificateException;
    }

    private void check(X509Certificate[] chain, Check check) throws CertificateException {
        try {
            check.run();
        } catch (CertificateException e) {
            // The cause decides which alert the other side gets.
            throw new CertificateException(explain(chain, e), e.getCause());
        }
    }

    private String explain(X509Certificate[] chain, CertificateException failure) {
        for (X509Certificate certificate : chain) {
            String whose = "the certificate of " + certificate.getSubjectX500Principal();
            try {
                certificate.checkValidity();
            } catch (CertificateExpiredException e) {
                return whose + " expired on " + certificate.getNotAfter().toInstant() + "; renew it";
            } catch (CertificateNotYetValidException e) {
                return whose + " is not valid before "
                        + certificate.getNotBefore().toInstant() + "; are the clocks of both machines right?";
            }
        }
        X509Certificate last = chain[chain.length - 1];
        X500Principal signer = last.getIssuerX500Principal();
        if (isSignedByTrusted(last)) {
            return "the certificate of " + chain[0].getSubjectX500Principal() + " cannot be used: "
                    + failure.getMessage();
        }
        boolean known = trust.certificates().stream()
                .anyMatch(ca -> ca.getSubjectX500Principal().equals(signer));
        return "the certificate of " + chain[0].getSubjectX500Principal() + " is signed by "
                + (known ? "another CA of the name " : "") + signer + (known ? " than the one" : ", which is not")
                + " in "
                + trust.file() + " (" + trust.option() + "); have both nodes trust the same CA";
    }

    private boolean isSignedByTrusted(X509Certificate certificate) {
        return trust.certificates().stream().anyMatch(ca -> {
            try {
                certificate.verify(ca.getPublicKey());
                return true;
            } catch (GeneralSecurityException e) {
                return false;
            }
        });
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
        check(chain, () -> jdk.checkClientTrusted(chain, kind));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind, Socket socket) throws CertificateException {
        check(chain, () -> jdk.checkClientTrusted(chain, kind, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind, SSLEngine engine) throws CertificateException {
        check(chain, () -> jdk.checkClientTrusted(chain, kind, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
        check(chain, () -> jdk.checkServerTrusted(chain, kind));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind, Socket socket) throws CertificateException {
        check(chain, () -> jdk.checkServerTrusted(chain, kind, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind, SSLEngine engine) throws CertificateException {
        check(chain, () -> jdk.checkServerTrusted(chain, kind, engine));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return jdk.getAcceptedIssuers();
    }
}
