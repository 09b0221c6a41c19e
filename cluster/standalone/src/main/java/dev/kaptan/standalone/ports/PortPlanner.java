package dev.kaptan.standalone.ports;

import dev.kaptan.client.meta.LoadBalancerSourceRanges;
import dev.kaptan.client.meta.ObjectClaims;
import dev.kaptan.controller.ingress.IngressController;
import dev.kaptan.helpers.net.AddressClaims;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.routing.gateway.GatewayServiceMetadata;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * Decides which Service gets which port of the host. Pure.
 *
 * @param loadBalancers whether to publish LoadBalancer Services on their own ports. Otherwise
 *     another controller manages them, and only their node ports are published
 * @param hostPorts maps a LoadBalancer's port to that of the host
 * @param ownAddresses whether the host has all of 127.0.0.0/8. Each LoadBalancer then also gets an
 *     address of its own, and its node ports. Ingresses and Gateways come first on localhost, as
 *     they do for root
 */
record PortPlanner(boolean loadBalancers, IntUnaryOperator hostPorts, boolean ownAddresses) {

    /** Each forward may be a container, so their number is limited. Own addresses count apart. */
    static final int MAX_PER_SERVICE = 20;

    static final int MAX_TOTAL = 200;

    /**
     * A Service's request for one port.
     *
     * @param refusal why the Service does not get it, or null
     */
    record Claim(Service service, PortForward forward, @Nullable String refusal) {}

    /**
     * Returns all claims. A Service keeps the ports that it has, and otherwise the oldest claim
     * wins.
     *
     * @param running the keys of the current forwards
     */
    List<Claim> plan(Collection<Service> services, Set<String> running) {
        var ordered =
                services.stream()
                        .flatMap(service ->
                                forwardsOf(service).stream()
                                        .map(forward -> new Claim(service, forward, null)))
                        .sorted(
                                Comparator.comparing((Claim claim) ->
                                                !running.contains(claim.forward().key()))
                                        .thenComparing(PortPlanner::since)
                                        .thenComparing(claim -> nameOf(claim.service())))
                        .toList();
        var ofProxies = localhostPortsOfProxies(ordered);
        var onLocalhost = new HashMap<String, Claim>();
        var onOwnAddresses = new HashMap<String, Claim>();
        var claims = new ArrayList<Claim>();
        for (var claim : ordered) {
            var owners = claim.forward().isOnLocalhost() ? onLocalhost : onOwnAddresses;
            var proxy = ofProxies.get(claim.forward().listener());
            var refusal = proxy != null && yields(claim) ? usedBy(proxy) : refusal(claim, owners);
            if (refusal == null) {
                owners.put(claim.forward().listener(), claim);
            }
            claims.add(new Claim(claim.service(), claim.forward(), refusal));
        }
        return claims;
    }

    private static Map<String, String> localhostPortsOfProxies(List<Claim> claims) {
        var owners = new HashMap<String, String>();
        claims.stream()
                .filter(claim -> claim.forward().isOnLocalhost() && isProxy(claim.service()))
                .forEach(claim ->
                        owners.putIfAbsent(claim.forward().listener(), nameOf(claim.service())));
        return owners;
    }

    private static boolean isProxy(Service service) {
        return ObjectKey.of(service).equals(IngressController.SERVICE)
                || GatewayServiceMetadata.ownerOf(service) != null;
    }

    /** Returns whether an Ingress or a Gateway may take a port of localhost from this claim. */
    private boolean yields(Claim claim) {
        return !isProxy(claim.service()) && atOwnAddress(claim).isPresent();
    }

    /** Returns the port at a LoadBalancer's own address that a claim repeats on localhost. */
    Optional<PortForward> atOwnAddress(Claim claim) {
        return balancerPortsOf(claim.service()).stream()
                .filter(own ->
                        !own.isOnLocalhost()
                                && own.at(PortForward.LOCALHOST).equals(claim.forward()))
                .findFirst();
    }

    private static String usedBy(String service) {
        return "the Service " + service + " uses it";
    }

    private static String since(Claim claim) {
        return ObjectClaims.of(claim.service())
                .since(
                        AddressClaims.balancerPort(
                                claim.forward().protocol(), claim.forward().servicePort()));
    }

    private static @Nullable String refusal(Claim claim, Map<String, Claim> owners) {
        var owner = owners.get(claim.forward().listener());
        if (owner != null) {
            return usedBy(nameOf(owner.service()));
        }
        if (claim.forward().protocol().equals("SCTP")) {
            return "only TCP and UDP are supported";
        }
        if (IpAddress.isIpv6(claim.forward().clusterIp())) {
            return "the Service has no IPv4 cluster IP";
        }
        // A port and its node port count as one.
        long ports =
                Stream.concat(owners.values().stream(), Stream.of(claim))
                        .filter(each ->
                                ObjectKey.of(each.service()).equals(ObjectKey.of(claim.service())))
                        .map(each ->
                                List.of(each.forward().protocol(), each.forward().servicePort()))
                        .distinct()
                        .count();
        if (ports > MAX_PER_SERVICE) {
            return "a Service can publish at most " + MAX_PER_SERVICE + " ports";
        }
        return owners.size() == MAX_TOTAL
                ? "a cluster can publish at most " + MAX_TOTAL + " ports"
                : null;
    }

    /**
     * Returns whether Kaptan is the Service's load balancer. A class selects another (KEP-1959).
     */
    boolean isLoadBalancerOf(Service service) {
        return loadBalancers
                && "LoadBalancer".equals(service.getSpec().getType())
                && service.getSpec().getLoadBalancerClass() == null;
    }

    /** Returns whether a Service's status has an address that no part of Kaptan assigns. */
    static boolean hasAddressOfAnother(Service service, IpPrefix ownRange) {
        return service.getStatus().getLoadBalancer().getIngress().stream()
                .map(each -> Objects.requireNonNullElse(each.getIp(), ""))
                .anyMatch(ip ->
                        !ip.startsWith("127.")
                                && !(IpAddress.isIpv4(ip)
                                        && ownRange.contains(IpAddress.parseIpv4(ip))));
    }

    List<PortForward> forwardsOf(Service service) {
        var forwards = new ArrayList<>(balancerPortsOf(service));
        // Of the ports 80 and 8080, the one that is not moved gets 8080.
        forwards.sort(Comparator.comparing(each -> each.hostPort() != each.servicePort()));
        forwards.addAll(forwards.stream().map(each -> each.at(PortForward.LOCALHOST)).toList());
        if (ownAddresses || !isLoadBalancerOf(service)) {
            forwards.addAll(forwards(service, ServicePort::getNodePort, List.of()));
        }
        return forwards.stream().distinct().toList();
    }

    /** Returns the forwards at the address that a LoadBalancer has in its status. */
    List<PortForward> balancerPortsOf(Service service) {
        if (!isLoadBalancerOf(service)) {
            return List.of();
        }
        return forwards(
                        service,
                        port -> hostPorts.applyAsInt(port.getPort()),
                        LoadBalancerSourceRanges.of(service))
                .stream()
                .map(each -> ownAddresses ? each.at(ownAddress(each.clusterIp())) : each)
                .toList();
    }

    /**
     * Derives the address from the cluster IP, so that it is unique and never changes. The JDK does
     * not bind a loopback address that ends in 255, so that one moves far out of its Service range.
     */
    private static String ownAddress(String clusterIp) {
        if (!IpAddress.isIpv4(clusterIp)) {
            return PortForward.LOCALHOST;
        }
        var octets = clusterIp.split("\\.", -1);
        return octets[3].equals("255")
                ? "127." + (Integer.parseInt(octets[1]) ^ 0x80) + "." + octets[2] + ".254"
                : "127" + clusterIp.substring(clusterIp.indexOf('.'));
    }

    private static List<PortForward> forwards(
            Service service,
            Function<ServicePort, @Nullable Integer> hostPortOf,
            List<String> sourceRanges) {
        var clusterIp =
                service.getSpec().getClusterIPs().stream()
                        .filter(IpAddress::isIpv4)
                        .findFirst()
                        .orElse(service.getSpec().getClusterIP());
        var forwards = new ArrayList<PortForward>();
        for (var port : service.getSpec().getPorts()) {
            var hostPort = hostPortOf.apply(port);
            if (hostPort != null) {
                forwards.add(
                        new PortForward(
                                port.getProtocol(),
                                PortForward.LOCALHOST,
                                hostPort,
                                clusterIp,
                                port.getPort(),
                                sourceRanges));
            }
        }
        return forwards;
    }

    private static String nameOf(Service service) {
        return service.getMetadata().getNamespace() + "/" + service.getMetadata().getName();
    }
}
