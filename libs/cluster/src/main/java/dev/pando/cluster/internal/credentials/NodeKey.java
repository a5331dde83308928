package dev.pando.cluster.internal.credentials;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.HexFormat;

/// A P-256 key that a node generates at its start and keeps in memory only.
///
/// TLS needs a certificate around the key, and the JDK has no public API to make one. Peers look only at the key, so
/// the certificate is the smallest that RFC 5280, section 4.1, allows: version 1, self-signed, and valid for ever.
/// This class only writes DER; the JDK does all parsing and cryptography.
public final class NodeKey {

    private static final int INTEGER = 0x02;
    private static final int BIT_STRING = 0x03;
    private static final int OBJECT_IDENTIFIER = 0x06;
    private static final int UTF8_STRING = 0x0c;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;
    private static final int SET = 0x31;

    /// 1.2.840.10045.4.3.2
    private static final String ECDSA_WITH_SHA256 = "2a8648ce3d040302";
    /// 2.5.4.3
    private static final String COMMON_NAME = "550403";

    private final PrivateKey key;
    private final X509Certificate certificate;

    private NodeKey(PrivateKey key, X509Certificate certificate) {
        this.key = key;
        this.certificate = certificate;
    }

    public static NodeKey generate() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair pair = generator.generateKeyPair();
            var encoded = new ByteArrayInputStream(selfSigned(pair));
            return new NodeKey(pair.getPrivate(), (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(encoded));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(
                    "this JVM cannot generate a P-256 key; configure certificates (" + TlsFailure.SETTINGS + ")", e);
        }
    }

    /// The SHA-256 of the key's `SubjectPublicKeyInfo`, in 64 hexadecimal digits.
    public String fingerprint() {
        return fingerprint(certificate.getPublicKey());
    }

    static String fingerprint(PublicKey key) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    PrivateKey privateKey() {
        return key;
    }

    X509Certificate certificate() {
        return certificate;
    }

    private static byte[] selfSigned(KeyPair pair) throws GeneralSecurityException {
        byte[] serialNumber = der(INTEGER, new byte[] {1});
        byte[] algorithm = der(SEQUENCE, identifier(ECDSA_WITH_SHA256));
        byte[] name = der(SEQUENCE, der(SET, der(SEQUENCE, identifier(COMMON_NAME), text(UTF8_STRING, "Pando node"))));
        byte[] validity = der(SEQUENCE, text(UTC_TIME, "700101000000Z"), text(GENERALIZED_TIME, "99991231235959Z"));
        byte[] signed = der(
                SEQUENCE,
                serialNumber,
                algorithm,
                name,
                validity,
                name,
                pair.getPublic().getEncoded());
        Signature signer = Signature.getInstance("SHA256withECDSA");
        signer.initSign(pair.getPrivate());
        signer.update(signed);
        byte[] noUnusedBits = {0};
        return der(SEQUENCE, signed, algorithm, der(BIT_STRING, noUnusedBits, signer.sign()));
    }

    private static byte[] identifier(String hex) {
        return der(OBJECT_IDENTIFIER, HexFormat.of().parseHex(hex));
    }

    private static byte[] text(int tag, String text) {
        return der(tag, text.getBytes(StandardCharsets.US_ASCII));
    }

    /// A tag, the length in its shortest form, and contents of less than 64 KiB.
    private static byte[] der(int tag, byte[]... contents) {
        int length = 0;
        for (byte[] part : contents) {
            length += part.length;
        }
        var out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 0x7f) {
            out.write(0x81);
        }
        out.write(length);
        for (byte[] part : contents) {
            out.writeBytes(part);
        }
        return out.toByteArray();
    }
}
