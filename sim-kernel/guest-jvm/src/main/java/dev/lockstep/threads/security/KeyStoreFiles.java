package dev.lockstep.threads.security;

import dev.lockstep.threads.files.FileMethods;
import dev.lockstep.threads.files.GuestFileInputStream;
import dev.lockstep.threads.substitution.Replaces;
import java.io.File;
import java.io.InputStream;
import java.security.KeyStore;
import java.security.Provider;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.PasswordCallback;
import org.jspecify.annotations.Nullable;

/** Substitutes for the key store builders that take a file. They load it at once, not on first use. */
public final class KeyStoreFiles {
    private KeyStoreFiles() {}

    @Replaces(KeyStore.Builder.class)
    public static KeyStore.Builder newInstance(File file, KeyStore.ProtectionParameter protection) throws Throwable {
        requireFile(file);
        char[] password = passwordOf(protection, file);
        return KeyStore.Builder.newInstance(
                Algorithms.getInstance(file, password), new KeyStore.PasswordProtection(password));
    }

    @Replaces(KeyStore.Builder.class)
    public static KeyStore.Builder newInstance(
            String type, @Nullable Provider provider, File file, KeyStore.ProtectionParameter protection)
            throws Throwable {
        requireFile(file);
        char[] password = passwordOf(protection, file);
        KeyStore store = (KeyStore)
                (provider == null
                        ? Algorithms.ofAnyProvider(type, KeyStore.class)
                        : Algorithms.ofProvider(type, provider, KeyStore.class));
        try (InputStream in = new GuestFileInputStream(file)) {
            store.load(in, password);
        }
        return KeyStore.Builder.newInstance(store, new KeyStore.PasswordProtection(password));
    }

    @Replaces(KeyStore.class)
    public static KeyStore getInstance(File file, KeyStore.@Nullable LoadStoreParameter parameter) throws Throwable {
        requireFile(file);
        return Algorithms.getInstance(
                file, parameter == null ? null : passwordOf(parameter.getProtectionParameter(), file));
    }

    private static void requireFile(File file) {
        if (!FileMethods.isFile(file)) {
            throw new IllegalArgumentException("file=" + file + " must be an existing regular file");
        }
    }

    private static char @Nullable [] passwordOf(KeyStore.ProtectionParameter protection, File file) throws Exception {
        if (protection instanceof KeyStore.PasswordProtection given) {
            return given.getPassword();
        }
        if (!(protection instanceof KeyStore.CallbackHandlerProtection handler)) {
            throw new IllegalArgumentException(
                    "protection must be a PasswordProtection or a CallbackHandlerProtection");
        }
        PasswordCallback callback = new PasswordCallback("Password for keystore " + file.getName(), false);
        handler.getCallbackHandler().handle(new Callback[] {callback});
        return callback.getPassword();
    }
}
