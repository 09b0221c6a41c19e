package dev.kaptan.cli.it;

import java.util.Locale;

/** The store that a test cluster uses. */
enum StoreBackend {
    OURS,

    /** etcd 3.5 over mutual TLS. */
    ETCD;

    /**
     * Returns the store selected for the whole test run, for example by {@code
     * -Dkaptan.it.store=etcd}.
     */
    static StoreBackend chosen() {
        return valueOf(System.getProperty("kaptan.it.store", "ours").toUpperCase(Locale.ROOT));
    }
}
