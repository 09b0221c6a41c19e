package dev.kaptan.service;

import java.security.Security;

/**
 * The JVM's cache of name lookups. By default it keeps an address for 30 seconds and the lack of
 * one for 10. A Pod that is replaced has its name at another address sooner than that.
 */
public final class JvmDnsCache {

    private static final String FOUND = "networkaddress.cache.ttl";
    private static final String FOUND_BY_OPTION = "sun.net.inetaddr.ttl";
    private static final String MISSING = "networkaddress.cache.negative.ttl";
    private static final String SECONDS = "1";

    private JvmDnsCache() {}

    /**
     * Makes the JVM keep answers for a second, unless its user has set a time for addresses. It has
     * no effect after the first lookup, and it concerns the whole JVM: only {@code main} calls it.
     */
    public static void shorten() {
        if (Security.getProperty(FOUND) == null && System.getProperty(FOUND_BY_OPTION) == null) {
            Security.setProperty(FOUND, SECONDS);
            Security.setProperty(MISSING, SECONDS);
        }
    }
}
