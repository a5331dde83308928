package dev.pando.cluster.internal.credentials;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class NodeKeyTest {

    /// The length of an ECDSA signature varies, and with it the lengths in the DER around it.
    @Test
    void eachKeyIsNewAndItsCertificateIsValidAndSelfSigned() throws GeneralSecurityException {
        Set<String> fingerprints = new TreeSet<>();
        for (int i = 0; i < 30; i++) {
            NodeKey key = NodeKey.generate();
            X509Certificate certificate = key.certificate();

            certificate.verify(certificate.getPublicKey());
            certificate.checkValidity();
            assertThat(certificate.getSubjectX500Principal().getName()).isEqualTo("CN=Pando node");
            fingerprints.add(key.fingerprint());
        }
        assertThat(fingerprints).hasSize(30).allMatch(text -> text.matches("[0-9a-f]{64}"));
    }
}
