package org.example.guests;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Arrays;
import java.util.HexFormat;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;

/** Generates key stores, for which the JDK has no public API. */
public final class TestKeys {
    static final String PASSWORD = "password";

    private static final int SEQUENCE = 0x30;
    private static final byte[] ECDSA_WITH_SHA256 = HexFormat.of().parseHex("300a06082a8648ce3d040302");

    private TestKeys() {}

    /** Returns a store with a key for {@code node-0} and the authority that has signed it. Times are yyyyMMddHHmmss. */
    public static KeyStore store(String algorithm, String from, String until) throws Exception {
        KeyPair authority = pair("EC");
        KeyPair node = pair(algorithm);
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setCertificateEntry("ca", certificate("ca", authority, authority, from, until));
        Certificate[] chain = {certificate("node-0", node, authority, from, until)};
        store.setKeyEntry("node", node.getPrivate(), PASSWORD.toCharArray(), chain);
        return store;
    }

    public static byte[] bytes(KeyStore store) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        store.store(out, PASSWORD.toCharArray());
        return out.toByteArray();
    }

    /** Returns a context that trusts only the authority, so that the node's certificate has to be validated. */
    public static SSLContext context(byte[] bytes) throws Exception {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(new ByteArrayInputStream(bytes), PASSWORD.toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, PASSWORD.toCharArray());
        store.deleteEntry("node");
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    static KeyPair pair(String algorithm) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(algorithm.equals("RSA") ? 1024 : 256);
        return generator.generateKeyPair();
    }

    /** Returns a certificate of version 1 (RFC 5280, §4.1). */
    static Certificate certificate(String name, KeyPair subject, KeyPair issuer, String from, String until)
            throws Exception {
        byte[] content = der(
                SEQUENCE,
                der(0x02, new byte[] {1}),
                ECDSA_WITH_SHA256,
                new X500Principal("CN=ca").getEncoded(),
                der(SEQUENCE, time(from), time(until)),
                new X500Principal("CN=" + name).getEncoded(),
                subject.getPublic().getEncoded());
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(issuer.getPrivate());
        signature.update(content);
        byte[] signed = der(SEQUENCE, content, ECDSA_WITH_SHA256, der(0x03, new byte[1], signature.sign()));
        return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(signed));
    }

    private static byte[] time(String text) {
        return der(0x18, (text + "Z").getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] der(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 0x7f) {
            out.write(0x81);
        }
        out.write(length);
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
