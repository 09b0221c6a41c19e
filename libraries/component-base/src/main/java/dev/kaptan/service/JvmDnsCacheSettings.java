package dev.kaptan.service;

import java.security.Security;

/**
 * Shortens the JVM's DNS caching. The defaults (30 seconds for successful lookups, 10 for failed
 * ones) are too long, because a recreated Pod gets a new address within seconds.
 */
public final class JvmDnsCacheSettings {

    private static final String TTL_PROPERTY = "networkaddress.cache.ttl";
    private static final String TTL_SYSTEM_PROPERTY = "sun.net.inetaddr.ttl";
    private static final String NEGATIVE_TTL_PROPERTY = "networkaddress.cache.negative.ttl";
    private static final String TTL_SECONDS = "1";

    private JvmDnsCacheSettings() {}

    /**
     * Sets the cache TTL to one second, unless the user has configured a TTL. This affects the
     * whole JVM and has no effect after the first lookup, so only {@code main} calls it.
     */
    public static void shortenTtl() {
        if (Security.getProperty(TTL_PROPERTY) == null
                && System.getProperty(TTL_SYSTEM_PROPERTY) == null) {
            Security.setProperty(TTL_PROPERTY, TTL_SECONDS);
            Security.setProperty(NEGATIVE_TTL_PROPERTY, TTL_SECONDS);
        }
    }
}
