package dev.kaptan.benchmarks.kubernetes;

import java.util.concurrent.TimeUnit;

/** A dedicated namespace that is deleted on close. */
final class BenchmarkNamespace implements AutoCloseable {

    private static final int TRIES = 300;

    private final RawApiClient api;
    private final String name;

    private BenchmarkNamespace(RawApiClient api, String name) {
        this.api = api;
        this.name = name;
    }

    /**
     * Creates the namespace and waits for its default ServiceAccount, which Pod creation requires.
     */
    static BenchmarkNamespace create(RawApiClient api, String name) throws InterruptedException {
        var body =
                """
                {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"%s"}}\
                """
                        .formatted(name);
        api.ignoringNotFoundOrConflict(() -> api.post("/api/v1/namespaces", body));
        var workspace = new BenchmarkNamespace(api, name);
        workspace.awaitServiceAccount();
        return workspace;
    }

    private void awaitServiceAccount() throws InterruptedException {
        for (int i = 0; i < TRIES; i++) {
            try {
                api.get(core("serviceaccounts/default"));
                return;
            } catch (RawApiClient.RequestFailedException notYet) {
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
        throw new IllegalStateException(name + " has no service account after 30 s");
    }

    String core(String rest) {
        return "/api/v1/namespaces/" + name + "/" + rest;
    }

    String apps(String rest) {
        return "/apis/apps/v1/namespaces/" + name + "/" + rest;
    }

    String name() {
        return name;
    }

    @Override
    public void close() {
        api.ignoringNotFoundOrConflict(() -> api.delete("/api/v1/namespaces/" + name));
    }
}
