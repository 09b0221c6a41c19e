package dev.kaptan.testing;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.security.GeneralSecurityException;
import java.security.InvalidParameterException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyPairGeneratorSpi;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * While a test class runs, "new" RSA keys of 2,048 bits come from a cycle of four, because
 * generating one takes up to a second.
 */
public final class SharedRsaKeys implements BeforeAllCallback, AfterAllCallback {

    private static final String NAME = "SharedRsaKeys";
    private static final int BITS = 2048;
    private static final int CYCLE = 4;
    private static final Queue<KeyPair> KEYS = new ArrayDeque<>();

    @Override
    public void beforeAll(ExtensionContext context) {
        var provider = new Provider(NAME, "1", "RSA keys for tests") {};
        provider.put("KeyPairGenerator.RSA", Generator.class.getName());
        Security.insertProviderAt(provider, 1);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        Security.removeProvider(NAME);
    }

    /** The JDK turns to its own generator for what this one refuses. */
    public static final class Generator extends KeyPairGeneratorSpi {
        private final KeyPairGenerator real;

        public Generator() throws GeneralSecurityException {
            real = KeyPairGenerator.getInstance("RSA", "SunRsaSign");
            real.initialize(BITS);
        }

        @Override
        public void initialize(int bits, SecureRandom random) {
            if (bits != BITS) {
                throw new InvalidParameterException(bits + " bits");
            }
        }

        @Override
        public KeyPair generateKeyPair() {
            synchronized (KEYS) {
                var next = KEYS.size() < CYCLE ? real.generateKeyPair() : KEYS.remove();
                KEYS.add(next);
                return next;
            }
        }
    }
}
