package dev.pando.proof.pods;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;

/// Takes TLS connections for a server of this machine that does without: the certificate of the mock's own TLS is not
/// for an address.
final class TlsFront implements AutoCloseable {

    private static final char[] PASSWORD = "only-here".toCharArray();
    private static final int BACKLOG = 50;

    private final SSLServerSocket front;
    private final int port;

    /// @param secret has `tls.crt` and `tls.key`
    /// @param port of the server behind it
    TlsFront(String address, int ownPort, Path secret, int port) throws IOException, GeneralSecurityException {
        Path store = secret.resolve("tls.p12");
        Authority.openssl("pkcs12 -export -in " + secret + "/tls.crt -inkey " + secret + "/tls.key -out " + store
                + " -passout pass:" + new String(PASSWORD));
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(store)) {
            keys.load(in, PASSWORD);
        }
        KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
        managers.init(keys, PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        this.port = port;
        this.front = (SSLServerSocket)
                context.getServerSocketFactory().createServerSocket(ownPort, BACKLOG, InetAddress.ofLiteral(address));
        Thread.ofVirtual().start(this::accept);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = front.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
                Thread.ofVirtual().start(() -> copy(client, server));
                Thread.ofVirtual().start(() -> copy(server, client));
            }
        } catch (IOException e) {
            // It is closed.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // Either side has ended the connection.
        }
    }

    @Override
    public void close() throws IOException {
        front.close();
    }
}
