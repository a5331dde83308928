package dev.pando.proof.pods;

import dev.pando.proof.chaos.testbed.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/// A CA that issues certificates as cert-manager writes them into a secret: `tls.crt`, `tls.key`, `ca.crt`.
record Authority(Path folder, KeyEncoding encoding) {

    /// What a `Certificate` of cert-manager has at `privateKey.encoding`.
    enum KeyEncoding {
        /// The default there.
        PKCS1("-traditional"),
        /// All that release 0.1 can read.
        PKCS8("");

        private final String option;

        KeyEncoding(String option) {
            this.option = option;
        }
    }

    static Authority make(Path folder, KeyEncoding encoding) throws IOException {
        Files.createDirectories(folder);
        openssl("req -x509 -newkey rsa:2048 -nodes -subj /CN=ca -days 2 -keyout " + folder + "/ca.key -out " + folder
                + "/ca.crt");
        return new Authority(folder, encoding);
    }

    /// @param names of the subject, such as `IP:10.77.0.1`
    Path issue(Path secret, String names) throws IOException {
        Files.createDirectories(secret);
        Path request = folder.resolve("request");
        Path extensions = Files.writeString(folder.resolve("extensions"), "subjectAltName=" + names + "\n");
        openssl("genrsa " + encoding.option + " -out " + secret + "/tls.key");
        openssl("req -new -subj /CN=issued -key " + secret + "/tls.key -out " + request);
        openssl("x509 -req -CAcreateserial -days 2 -in " + request + " -extfile " + extensions + " -CA " + folder
                + "/ca.crt -CAkey " + folder + "/ca.key -out " + secret + "/tls.crt");
        Files.copy(folder.resolve("ca.crt"), secret.resolve("ca.crt"));
        // As Kubernetes mounts secrets.
        Files.setPosixFilePermissions(secret.resolve("tls.key"), PosixFilePermissions.fromString("rw-r--r--"));
        return secret;
    }

    static void openssl(String arguments) {
        SystemCommand.run(("openssl " + arguments).split(" +", -1));
    }
}
