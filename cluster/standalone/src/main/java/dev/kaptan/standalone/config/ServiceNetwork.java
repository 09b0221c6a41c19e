package dev.kaptan.standalone.config;

import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.helpers.net.Ipv6Ranges;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The Service address ranges of a cluster.
 *
 * @param services the IPv4 range of cluster IPs, from which the IPv6 range is derived; the load
 *     balancer range is adjacent to it
 */
public record ServiceNetwork(IpPrefix services, ClusterIpFamily family) {

    /** The default, which starts at 10.96.0.0 like kubeadm's Service CIDR. */
    public static final ServiceNetwork DEFAULT =
            new ServiceNetwork(IpPrefix.parseSubnet("10.96.0.0/16"));

    /** The store key of the {@code kubernetes} Service, which has the first IP of the range. */
    private static final byte[] KUBERNETES_SERVICE_KEY =
            "/registry/services/specs/default/kubernetes".getBytes(StandardCharsets.UTF_8);

    private static final byte[] SERVICE_CIDR_KEY =
            "/registry/servicecidrs/kubernetes".getBytes(StandardCharsets.UTF_8);

    private static final int PREFIX = 16;
    private static final int DNS_OFFSET = 10;

    public ServiceNetwork(IpPrefix services) {
        this(services, ClusterIpFamily.IPV4);
    }

    public static ServiceNetwork from(IpAddress first) {
        return new ServiceNetwork(IpPrefix.bridgeSubnet(first, PREFIX));
    }

    /** Reads the value of a key in a store. */
    @FunctionalInterface
    public interface StoreReader {
        byte @Nullable [] value(byte[] key) throws IOException;
    }

    /** Returns the ranges of the cluster in a store, or null if they cannot be determined. */
    public static @Nullable ServiceNetwork read(StoreReader store) throws IOException {
        var stored = store.value(SERVICE_CIDR_KEY);
        if (stored != null && stored.length > 0 && stored[0] == '{') {
            var cidrs = JsonMapper.shared().readTree(stored).at("/spec/cidrs");
            var cidr = cidrs.path(0).asString("");
            var source = Ipv6Ranges.sourceOfServices(cidr);
            if (source != null) {
                return new ServiceNetwork(source, ClusterIpFamily.IPV6);
            }
            if (cidr.matches("[\\d.]+/(1[2-9]|2[0-4])")) {
                boolean dual =
                        IpPrefix.parseIpv4(cidr)
                                .equals(Ipv6Ranges.sourceOfServices(cidrs.path(1).asString("")));
                return new ServiceNetwork(
                        IpPrefix.parseIpv4(cidr),
                        dual ? ClusterIpFamily.DUAL : ClusterIpFamily.IPV4);
            }
        }
        return of(store.value(KUBERNETES_SERVICE_KEY));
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
            var service = ModelSerialization.SHARED.unmarshal(text, Service.class);
            return from(IpAddress.parseIpv4(service.getSpec().getClusterIP()).plus(-1));
        } catch (KubernetesClientException | IllegalArgumentException e) {
            return null; // the IP belongs to a smaller network than ours
        }
    }

    /** Returns the ranges of cluster IPs, with a comma between those of two families. */
    public String clusterIpRanges() {
        return family.serviceRanges(services);
    }

    String loadBalancerRanges() {
        return family.serviceRanges(loadBalancerRange());
    }

    private String primaryIp(int offset) {
        return IpPrefix.parseOnePerFamily(clusterIpRanges()).getFirst().at(offset).toString();
    }

    /** Returns the cluster IP of the Service {@code default/kubernetes}. */
    public String apiIp() {
        return primaryIp(1);
    }

    /** Returns the cluster IP of the Service {@code kube-system/kube-dns}. */
    public String dnsIp() {
        return primaryIp(DNS_OFFSET);
    }

    /** Returns the range for Services of type LoadBalancer. */
    public IpPrefix loadBalancerRange() {
        return IpPrefix.bridgeSubnet(
                IpAddress.ofInt(services.first().intValue() ^ services.size()), services.prefix());
    }

    /** Returns the range whose two halves are the cluster IPs and the load balancer IPs. */
    IpPrefix span() {
        return new IpPrefix(services.first(), services.prefix() - 1).masked();
    }

    public List<String> ranges() {
        return List.of((clusterIpRanges() + "," + loadBalancerRanges()).split(","));
    }
}
