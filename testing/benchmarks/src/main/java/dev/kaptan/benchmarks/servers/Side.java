package dev.kaptan.benchmarks.servers;

/** What a comparison measures. Ratios are to the last one. */
enum Side {
    JVM("Kaptan"),
    NATIVE("Kaptan, native"),
    BASELINE("Kaptan, baseline"),
    SERVICES("Kaptan, services on etcd"),
    KUBERNETES("Kubernetes");

    private final String title;

    Side(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }
}
