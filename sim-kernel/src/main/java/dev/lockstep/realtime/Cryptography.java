package dev.lockstep.realtime;

import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Internal;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Signature;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Executes cryptographic work with the JDK's SHA-256, HMAC-SHA-256 and Ed25519. A charge names no content, so the input
 * is always 128 bytes, and the results only cost time. An instance is for one thread at a time.
 */
@Internal
public final class Cryptography {

    /** The kinds of work that are cryptographic. */
    public static final List<CpuWork> KINDS =
            List.of(CpuWork.DIGEST, CpuWork.MAKE_MAC, CpuWork.CHECK_MAC, CpuWork.SIGN, CpuWork.CHECK_SIGNATURE);

    private static final int MESSAGE_BYTES = 128;
    private static final String SIGNATURES = "Ed25519";

    private final byte[] message = new byte[MESSAGE_BYTES];
    private final KeyPair keys;
    private final byte[] signature;
    private final byte[] tag;
    private final MessageDigest digest;
    private final Mac mac;
    private final Signature signer;
    private final Signature verifier;

    /** The input of the next digest, MAC or signature. It depends on the last, so the JIT compiler eliminates none. */
    private final byte[] chained = new byte[MESSAGE_BYTES];

    private Cryptography(KeyPair keys, byte[] signature) throws GeneralSecurityException {
        this.keys = keys;
        this.signature = signature;
        digest = MessageDigest.getInstance("SHA-256");
        mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(digest.digest(), mac.getAlgorithm()));
        tag = mac.doFinal(message);
        signer = Signature.getInstance(SIGNATURES);
        signer.initSign(keys.getPrivate());
        verifier = Signature.getInstance(SIGNATURES);
        verifier.initVerify(keys.getPublic());
    }

    /** Creates an instance with new keys. The first call in a JVM is slow, because it loads the algorithms. */
    public static Cryptography create() {
        try {
            KeyPair keys = KeyPairGenerator.getInstance(SIGNATURES).generateKeyPair();
            Signature signer = Signature.getInstance(SIGNATURES);
            signer.initSign(keys.getPrivate());
            signer.update(new byte[MESSAGE_BYTES]);
            return new Cryptography(keys, signer.sign());
        } catch (GeneralSecurityException e) {
            throw failure(e);
        }
    }

    /** Returns another instance with the same keys. Safe to call from any thread. */
    Cryptography copy() {
        try {
            return new Cryptography(keys, signature);
        } catch (GeneralSecurityException e) {
            throw failure(e);
        }
    }

    /** Executes one unit of work, which must be one of the {@link #KINDS}. */
    public void execute(CpuWork kind) {
        try {
            switch (kind) {
                case DIGEST -> chained[0] = digest.digest(chained)[0];
                case MAKE_MAC -> chained[0] = mac.doFinal(chained)[0];
                case CHECK_MAC -> requireValid(MessageDigest.isEqual(mac.doFinal(message), tag));
                case SIGN -> {
                    signer.update(chained);
                    chained[0] = signer.sign()[0];
                }
                case CHECK_SIGNATURE -> {
                    verifier.update(message);
                    requireValid(verifier.verify(signature));
                }
                default -> throw new IllegalArgumentException("kind=" + kind + " must be one of " + KINDS);
            }
        } catch (GeneralSecurityException e) {
            throw failure(e);
        }
    }

    private static void requireValid(boolean isValid) throws GeneralSecurityException {
        if (!isValid) {
            throw new GeneralSecurityException("a valid authenticator was rejected");
        }
    }

    private static IllegalStateException failure(GeneralSecurityException cause) {
        return new IllegalStateException("the JDK's cryptography failed: " + cause.getMessage(), cause);
    }
}
