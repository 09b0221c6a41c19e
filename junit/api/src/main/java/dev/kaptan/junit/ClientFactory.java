package dev.kaptan.junit;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.Configuration;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Creates the clients of one cluster with the test's own libraries. The code for each library is in
 * a nested class, which is loaded only if the test asks for that library's client.
 */
final class ClientFactory implements AutoCloseable {

    static final String OFFICIAL = "io.kubernetes.client.openapi.ApiClient";

    private static final Set<String> FABRIC8 =
            Set.of(
                    "io.fabric8.kubernetes.client.KubernetesClient",
                    "io.fabric8.kubernetes.client.NamespacedKubernetesClient");

    private @Nullable Fabric8 fabric8;

    static boolean supports(Class<?> type) {
        return FABRIC8.contains(type.getName()) || type.getName().equals(OFFICIAL);
    }

    synchronized <T> T create(Class<T> type, String url, String namespace) {
        if (!supports(type)) {
            throw new IllegalArgumentException(
                    type.getName()
                            + " is neither fabric8's KubernetesClient nor the official ApiClient;"
                            + " configure it from kubeconfig() or url()");
        }
        if (type.getName().equals(OFFICIAL)) {
            return type.cast(Official.create(url));
        }
        if (fabric8 == null) {
            fabric8 = new Fabric8();
        }
        return type.cast(fabric8.create(url, namespace));
    }

    @Override
    public synchronized void close() {
        if (fabric8 != null) {
            fabric8.close();
        }
    }

    /** Uses only methods that have the same signature in fabric8 6.13, 7 and 8. */
    private static final class Fabric8 {

        /** Not static, because tests may map one kind to different classes. */
        private final KubernetesSerialization serialization = new KubernetesSerialization();

        private final List<KubernetesClient> open = new ArrayList<>();

        Object create(String url, String namespace) {
            var config = Config.empty();
            config.setMasterUrl(url + "/");
            config.setNamespace(namespace);
            var client =
                    new KubernetesClientBuilder()
                            .withConfig(config)
                            .withKubernetesSerialization(serialization)
                            .build();
            open.removeIf(each -> each.getHttpClient().isClosed());
            open.add(client);
            return client.adapt(NamespacedKubernetesClient.class);
        }

        void close() {
            open.forEach(KubernetesClient::close);
            open.clear();
        }
    }

    static final class Official {

        private Official() {}

        /** Informers of the official client refuse to run with a read timeout. */
        static Object create(String url) {
            return new ApiClient().setBasePath(url).setReadTimeout(0);
        }

        /**
         * Replaces the client of {@code new CoreV1Api()}, and returns the action that restores it.
         */
        static Runnable setDefault(String url) {
            var before = Configuration.getDefaultApiClient();
            Configuration.setDefaultApiClient((ApiClient) create(url));
            return () -> Configuration.setDefaultApiClient(before);
        }
    }
}
