package dev.kaptan.cli.config;

import dev.kaptan.runtime.address.Cidr;
import dev.kaptan.runtime.address.Ipv4;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The addresses of a cluster's Services.
 *
 * @param services the range of their own addresses; that of load balancers lies behind it
 */
public record ServiceNetwork(Cidr services) {

    /** Upstream's usual one. */
    public static final ServiceNetwork USUAL = new ServiceNetwork(Cidr.parse("10.96.0.0/16"));

    /** Where a store has the Service whose address is the first of the range. */
    public static final byte[] API_KEY =
            "/registry/services/specs/default/kubernetes".getBytes(StandardCharsets.UTF_8);

    private static final int PREFIX = 16;
    private static final int DNS_PLACE = 10;

    public static ServiceNetwork from(Ipv4 first) {
        return new ServiceNetwork(new Cidr(first, PREFIX));
    }

    /**
     * The network that a stored {@code kubernetes} Service belongs to; null for no such Service.
     */
    public static @Nullable ServiceNetwork of(byte @Nullable [] kubernetes) {
        if (kubernetes == null || kubernetes.length == 0 || kubernetes[0] != '{') {
            return null; // upstream's server writes protobuf
        }
        try {
            var text = new String(kubernetes, StandardCharsets.UTF_8);
            var service = new KubernetesSerialization().unmarshal(text, Service.class);
            return from(Ipv4.parse(service.getSpec().getClusterIP()).plus(-1));
        } catch (KubernetesClientException | IllegalArgumentException e) {
            return null; // of a network that is smaller than ours
        }
    }

    /** Where Pods find the API: the Service {@code default/kubernetes}. */
    public String api() {
        return services.first().plus(1).toString();
    }

    /** The Service {@code kube-system/kube-dns}. */
    String dns() {
        return services.first().plus(DNS_PLACE).toString();
    }

    /** What Services of type LoadBalancer get. */
    Cidr balancers() {
        return new Cidr(services.first().plus(services.size()), services.prefix());
    }

    public List<String> ranges() {
        return List.of(services.toString(), balancers().toString());
    }
}
