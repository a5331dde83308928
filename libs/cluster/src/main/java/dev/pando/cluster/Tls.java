package dev.pando.cluster;

import dev.pando.cluster.internal.credentials.TlsContext;
import java.nio.file.Path;

/// The certificates of a node for mutual TLS 1.3: its own, and those of the CAs that it trusts.
///
/// Any client with a certificate of the CA and its key may connect, from any address. So use a CA that signs only
/// nodes.
///
/// A node reloads the files when they change, and uses them for new connections. Open connections stay. If the new
/// files are unreadable or do not match, the old ones stay in use and the log says why.
public final class Tls {

    private final TlsContext context;

    Tls(TlsContext context) {
        this.context = context;
    }

    /// From PEM files, as OpenSSL, cert-manager and most CAs write them.
    ///
    /// @param certificate the node's certificate, and those between it and the CA if there are any
    /// @param key its private key in PKCS#8, PKCS#1 (RSA) or SEC1 (EC), not encrypted
    /// @param ca the certificates of the trusted CAs
    /// @throws IllegalStateException when a file cannot be read, does not hold what it should or has expired, and
    ///     when they do not fit together; the message names the file and says what to do
    public static Tls pem(Path certificate, Path key, Path ca) {
        return new Tls(TlsContext.pem(certificate, key, ca));
    }

    /// From PKCS#12 files, as `keytool` writes them.
    ///
    /// @param keyStore holds the node's private key and its certificate
    /// @param trustStore holds the certificates of the trusted CAs; may be the same file
    /// @param password of both, and of the key
    /// @throws IllegalStateException as [#pem], and when the password is wrong
    public static Tls pkcs12(Path keyStore, Path trustStore, String password) {
        return new Tls(TlsContext.pkcs12(keyStore, trustStore, password));
    }

    TlsContext context() {
        return context;
    }

    /// The files, and no secret.
    @Override
    public String toString() {
        return context.toString();
    }
}
