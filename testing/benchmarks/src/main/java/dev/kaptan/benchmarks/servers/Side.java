package dev.kaptan.benchmarks.servers;

/** What a comparison measures. Ratios are to the last one. */
enum Side {
    JVM("Kaptan"),
    NATIVE("Kaptan, native"),
    BASELINE("Kaptan, baseline"),
    SERVICES("Kaptan, services"),
    SERVICES_ON_ETCD("Kaptan, services on etcd"),
    KUBERNETES("Kubernetes");

    private final String title;

    Side(String title) {
        this.title = title;
    }

    /** Returns whether the side runs Kaptan's services as separate processes. */
    boolean isServices() {
        return this == SERVICES || this == SERVICES_ON_ETCD;
    }

    String title() {
        return title;
    }
}
