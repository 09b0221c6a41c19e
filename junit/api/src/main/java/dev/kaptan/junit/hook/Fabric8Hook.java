package dev.kaptan.junit.hook;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;

import java.util.LinkedHashMap;
import java.util.Map;

/** Puts the {@link HostClusterGuard} into each fabric8 client that has found the host's cluster. */
public final class Fabric8Hook implements Interceptor {

    private Fabric8Hook() {}

    /** Called by {@link HttpClientUtils} in place of its own method. */
    public static Map<String, Interceptor> createApplicableInterceptors(
            Config config, HttpClient.Factory factory) {
        var all = new LinkedHashMap<String, Interceptor>();
        // While clients are redirected, only a Config from before has a kubeconfig's context.
        if (Boolean.TRUE.equals(config.getAutoConfigure())
                && (!HostClusterGuard.isActive() || config.getCurrentContext() != null)
                && HostClusterGuard.isHostCluster(config.getMasterUrl())) {
            all.put("KAPTAN", new Fabric8Hook());
        }
        all.putAll(HttpClientUtils.createApplicableInterceptors(config, factory));
        return all;
    }

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        if (HostClusterGuard.isActive()) {
            throw new KubernetesClientException(HostClusterGuard.REFUSAL);
        }
    }
}
