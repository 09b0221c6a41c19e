package dev.kaptan.cli.config;

import dev.kaptan.helpers.net.Ipv4Address;
import dev.kaptan.helpers.net.Ipv4Cidr;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The Service address ranges of a cluster.
 *
 * @param services the cluster IP range; the load balancer range follows it
 */
public record ServiceNetwork(Ipv4Cidr services) {

    /** The default, which starts at 10.96.0.0 like kubeadm's Service CIDR. */
    public static final ServiceNetwork DEFAULT =
            new ServiceNetwork(Ipv4Cidr.parseSubnet("10.96.0.0/16"));

    /** The store key of the {@code kubernetes} Service, which has the first IP of the range. */
    public static final byte[] KUBERNETES_SERVICE_KEY =
            "/registry/services/specs/default/kubernetes".getBytes(StandardCharsets.UTF_8);

    private static final int PREFIX = 16;
    private static final int DNS_OFFSET = 10;

    public static ServiceNetwork from(Ipv4Address first) {
        return new ServiceNetwork(Ipv4Cidr.subnet(first, PREFIX));
    }

    /**
     * Derives the ranges from the stored JSON of the {@code kubernetes} Service. Returns null if
     * the value is absent or cannot be parsed.
     */
    public static @Nullable ServiceNetwork of(byte @Nullable [] kubernetes) {
        if (kubernetes == null || kubernetes.length == 0 || kubernetes[0] != '{') {
            return null; // kube-apiserver writes protobuf
        }
        try {
            var text = new String(kubernetes, StandardCharsets.UTF_8);
            var service = new KubernetesSerialization().unmarshal(text, Service.class);
            return from(Ipv4Address.parse(service.getSpec().getClusterIP()).plus(-1));
        } catch (KubernetesClientException | IllegalArgumentException e) {
            return null; // the IP belongs to a smaller network than ours
        }
    }

    /** Returns the cluster IP of the Service {@code default/kubernetes}. */
    public String apiIp() {
        return services.first().plus(1).toString();
    }

    /** Returns the cluster IP of the Service {@code kube-system/kube-dns}. */
    String dnsIp() {
        return services.first().plus(DNS_OFFSET).toString();
    }

    /** Returns the range for Services of type LoadBalancer. */
    Ipv4Cidr loadBalancerRange() {
        return Ipv4Cidr.subnet(services.first().plus(services.size()), services.prefix());
    }

    public List<String> ranges() {
        return List.of(services.toString(), loadBalancerRange().toString());
    }
}
