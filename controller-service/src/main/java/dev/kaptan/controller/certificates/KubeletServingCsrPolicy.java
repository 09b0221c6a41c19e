package dev.kaptan.controller.certificates;

import dev.kaptan.client.connect.ListPager;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.service.certificate.CertificateRequest;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.GeneralName;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether to approve a kubelet serving certificate. Upstream leaves this to administrators,
 * because a node could request another server's name or address. Kaptan approves a certificate for
 * the node's own name and for addresses that belong to no other node, Service or API server.
 */
record KubeletServingCsrPolicy(KubernetesClient client) {

    static final String MESSAGE =
            "Auto approving kubelet serving certificate of a node for its own name and addresses.";

    /**
     * Matches localhost and cluster DNS names of Services, which a node must never get a
     * certificate for.
     */
    private static final Pattern SERVICE = Pattern.compile("localhost|.+\\.svc(\\..+)?");

    boolean isForItself(CertificateSigningRequest request, CertificateRequest signed) {
        var spec = request.getSpec();
        var user = spec.getUsername();
        if (!user.equals(signed.identity().user()) || !spec.getGroups().contains("system:nodes")) {
            return false;
        }
        var node = user.substring(BuiltInSigner.NODE_USER.length());
        var addresses = signed.names(GeneralName.iPAddress).stream().map(this::address).toList();
        return signed.names(GeneralName.dNSName).stream()
                        .allMatch(name -> name.getName().toString().equals(node))
                && !SERVICE.matcher(node).matches()
                && addresses.stream().allMatch(KubeletServingCsrPolicy::isNodeAddress)
                && namesInUse(node)
                        .noneMatch(taken -> taken.equals(node) || isAmong(taken, addresses));
    }

    private InetAddress address(GeneralName name) {
        try {
            return InetAddress.getByAddress(
                    ASN1OctetString.getInstance(name.getName()).getOctets());
        } catch (UnknownHostException wrongLength) {
            return InetAddress.getLoopbackAddress(); // loopback is never approved
        }
    }

    private static boolean isNodeAddress(InetAddress address) {
        return !address.isLoopbackAddress()
                && !address.isAnyLocalAddress()
                && !address.isLinkLocalAddress()
                && !address.isMulticastAddress();
    }

    private static boolean isAmong(String taken, List<InetAddress> addresses) {
        return IpAddress.isValid(taken)
                && addresses.contains(IpAddress.parse(taken).toInetAddress());
    }

    /**
     * Lists the names and addresses of other Nodes, Services and API servers. Needs no cache,
     * because it runs only when a node joins or renews its certificate.
     */
    private Stream<String> namesInUse(String node) {
        var nodes =
                ListPager.list(options -> client.nodes().list(options)).stream()
                        .filter(each -> !each.getMetadata().getName().equals(node))
                        .filter(each -> each.getStatus() != null)
                        .flatMap(each -> each.getStatus().getAddresses().stream())
                        .map(address -> address.getAddress())
                        .filter(Objects::nonNull);
        var services =
                ListPager.list(options -> client.services().inAnyNamespace().list(options)).stream()
                        .flatMap(KubeletServingCsrPolicy::serviceNames);
        return Stream.of(nodes, services, apiServer()).flatMap(each -> each);
    }

    /**
     * Returns the Service's addresses and names, including the short names that Pods can resolve.
     */
    private static Stream<String> serviceNames(Service service) {
        var name = service.getMetadata().getName();
        return Stream.concat(
                Stream.of(name, name + "." + service.getMetadata().getNamespace()),
                service.getSpec().getClusterIPs().stream());
    }

    private Stream<String> apiServer() {
        var endpoints = client.endpoints().inNamespace("default").withName("kubernetes").get();
        return Stream.ofNullable(endpoints)
                .flatMap(each -> each.getSubsets().stream())
                .flatMap(subset -> subset.getAddresses().stream())
                .map(address -> address.getIp())
                .filter(Objects::nonNull);
    }
}
