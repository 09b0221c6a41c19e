package dev.kaptan.junit;

/**
 * How one named client reaches a cluster. Instances are immutable. A test method can declare a
 * parameter of this type, for example to learn its namespace.
 *
 * <pre>{@code
 * var client = cluster.connect("operator").asServiceAccount("operator").client(KubernetesClient.class);
 * }</pre>
 *
 * <p>Injected clients are named {@code test}. Clients that configure themselves and Spring's client
 * bean are named {@code application}. The operator of an {@link Exploration} is named {@code
 * operator}.
 */
public final class ClusterConnection {

    static final String TEST = "test";

    private final Kaptan cluster;
    private final String name;
    private final String url;
    private final String namespace;

    ClusterConnection(Kaptan cluster, String name, String url, String namespace) {
        this.cluster = cluster;
        this.name = name;
        this.url = url;
        this.namespace = namespace;
    }

    /**
     * Returns the URL of the API server for this client. Its path contains a random secret, which
     * is the only credential: whoever knows the URL is an administrator.
     *
     * @return a URL such as {@code http://127.0.0.1:40123/SECRET} or {@code
     *     http://127.0.0.1:40123/SECRET/clients/operator-1}
     */
    public String url() {
        return url;
    }

    /**
     * Returns the namespace for requests that specify none.
     *
     * @return the test's own namespace within a test method, otherwise {@code default}
     */
    public String namespace() {
        return namespace;
    }

    /**
     * Changes the default namespace.
     *
     * @param other the namespace, which need not exist yet
     * @return the changed connection
     */
    public ClusterConnection inNamespace(String other) {
        return new ClusterConnection(cluster, name, url, other);
    }

    /**
     * Limits the client to the permissions of a ServiceAccount in this connection's namespace.
     *
     * @param serviceAccount the ServiceAccount's name; the object need not exist
     * @return the changed connection
     */
    public ClusterConnection asServiceAccount(String serviceAccount) {
        var user = "system:serviceaccount:" + namespace + ":" + serviceAccount;
        return new ClusterConnection(cluster, name, cluster.backend.url(name, user), namespace);
    }

    /**
     * Creates a client from the library on the test's class path.
     *
     * @param <T> the client's type
     * @param type {@code KubernetesClient} of fabric8 6.13 or newer, or {@code ApiClient} of the
     *     official client 24 or newer, which has no default namespace
     * @return a new client; one of fabric8 is closed with the cluster at the latest
     * @throws IllegalArgumentException for any other type
     */
    public <T> T client(Class<T> type) {
        return cluster.clients.create(type, url, namespace);
    }

    /**
     * Returns a kubeconfig for {@code kubectl} and other clients.
     *
     * @return YAML text
     */
    public String kubeconfig() {
        return """
        apiVersion: v1
        kind: Config
        current-context: kaptan
        clusters: [{name: kaptan, cluster: {server: "%s"}}]
        users: [{name: kaptan, user: {}}]
        contexts: [{name: kaptan, context: {cluster: kaptan, user: kaptan, namespace: "%s"}}]
        """
                .formatted(url, namespace);
    }
}
