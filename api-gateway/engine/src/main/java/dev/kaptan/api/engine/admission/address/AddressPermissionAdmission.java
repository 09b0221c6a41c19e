package dev.kaptan.api.engine.admission.address;

import dev.kaptan.api.engine.admission.address.HostClaim.Held;
import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.net.AddressClaims;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.Authorizer.Decision;
import dev.kaptan.plugin.authorization.RequestInfo;

import tools.jackson.databind.JsonNode;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Requires a permission for each address that a write adds and that is not its namespace's own (ADR
 * 109): an IP outside the cluster (CVE-2020-8554), or a host that another namespace serves.
 */
public final class AddressPermissionAdmission implements ValidatingAdmissionPlugin {

    /** A port of a Service at one of its external IPs. */
    private record ExternalPort(String address, String protocol, int port) {}

    private final ResourceRegistry registry;
    private final Authorizer authorizer;

    public AddressPermissionAdmission(ResourceRegistry registry, Authorizer authorizer) {
        this.registry = registry;
        this.authorizer = authorizer;
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE || operation == Operation.UPDATE;
    }

    @Override
    public void validate(AdmissionRequest request) {
        var resource = request.resource();
        switch (resource.group()) {
            case "" -> {
                if (resource.resource().equals("services")) {
                    checkService(request);
                }
            }
            case "networking.k8s.io" -> {
                if (request.isFor(resource.group(), "ingresses")) {
                    checkIngress(request);
                }
            }
            case GatewayHostClaims.GROUP -> {
                if (GatewayHostClaims.RESOURCES.contains(resource.resource())
                        && request.subresource().isEmpty()) {
                    checkGatewayObject(request);
                }
            }
            default -> {}
        }
    }

    /** Only a permission for the whole cluster counts, which no namespace can give itself. */
    private void checkService(AdmissionRequest request) {
        for (var port : added(request, AddressPermissionAdmission::externalPorts)) {
            if (!isAllowed(request, "create", "", "externalips", port.address())) {
                throw request.forbidden(
                        "spec.externalIPs would take the traffic for %s from all namespaces. That needs the permission to create \"services/externalips\", from a ClusterRoleBinding"
                                .formatted(port.address()));
            }
        }
        for (var address : added(request, AddressPermissionAdmission::balancerAddresses)) {
            if (Stream.of("update", "patch")
                    .noneMatch(verb -> isAllowed(request, verb, "", "status", request.name()))) {
                throw request.forbidden(
                        "status.loadBalancer would take the traffic for %s from all namespaces. That needs the permission to update \"services/status\", from a ClusterRoleBinding"
                                .formatted(address));
            }
        }
    }

    private static Set<ExternalPort> externalPorts(JsonNode service) {
        var all = new HashSet<ExternalPort>();
        for (var address : Json.strings(Json.at(service, "spec", "externalIPs"))) {
            for (var port : Json.objectsAt(service, "spec", "ports")) {
                all.add(
                        new ExternalPort(
                                address, Json.text(port, "protocol"), port.path("port").asInt(0)));
            }
        }
        return all;
    }

    /** Nodes do not route an address with the mode {@code Proxy} (KEP-1860). */
    private static Set<String> balancerAddresses(JsonNode service) {
        return Json.objectsAt(service, "status", "loadBalancer", "ingress").stream()
                .filter(each -> each.has("ip") && !Json.text(each, "ipMode").equals("Proxy"))
                .map(each -> Json.text(each, "ip"))
                .collect(Collectors.toSet());
    }

    private void checkIngress(AdmissionRequest request) {
        if (!mayCreateIn(request, "")) {
            checkHosts(
                    request,
                    added(request, IngressHostClaims::of),
                    () -> stored(request.resource().group(), "ingresses").stream(),
                    IngressHostClaims::of);
        }
    }

    private void checkGatewayObject(AdmissionRequest request) {
        if (mayCreateIn(request, "")) {
            return;
        }
        var lists = new HashMap<String, List<JsonNode>>();
        var reader =
                new GatewayHostClaims(resource ->
                        lists.computeIfAbsent(
                                resource, absent -> stored(GatewayHostClaims.GROUP, resource)));
        var added = added(request, reader::requested);
        // The namespace of a Gateway decides where all its traffic goes.
        added.removeIf(claim -> claim.host().proxy().startsWith(request.namespace() + "/"));
        checkHosts(
                request,
                added,
                () ->
                        GatewayHostClaims.RESOURCES.stream()
                                .flatMap(resource -> reader.stored().apply(resource).stream()),
                reader::served);
    }

    private void checkHosts(
            AdmissionRequest request,
            Set<HostClaim> added,
            Supplier<Stream<JsonNode>> objects,
            Function<JsonNode, Set<HostClaim>> claimsOf) {
        if (added.isEmpty()) {
            return;
        }
        var byNamespace =
                objects.get()
                        .flatMap(object ->
                                claimsOf.apply(object).stream()
                                        .filter(HostClaim::reservesHost)
                                        .map(claim -> held(object, claim)))
                        .collect(Collectors.groupingBy(Held::namespace));
        var own = byNamespace.getOrDefault(request.namespace(), List.of());
        byNamespace.remove(request.namespace());
        byNamespace.forEach((namespace, rivals) ->
                added.stream()
                        .filter(claim ->
                                rivals.stream().anyMatch(rival -> claim.takesFrom(rival, own)))
                        .findFirst()
                        .filter(claim -> !mayCreateIn(request, namespace))
                        .ifPresent(claim -> {
                            throw request.forbidden(
                                    "it would take traffic for %s from the namespace \"%s\". That needs the permission to create \"%s\" in that namespace"
                                            .formatted(
                                                    claim.host(),
                                                    namespace,
                                                    request.resource().resource()));
                        }));
    }

    private static Held held(JsonNode object, HostClaim claim) {
        var metadata = object.path("metadata");
        var times =
                AddressClaims.of(
                        Json.text(metadata, "creationTimestamp"),
                        Json.text(metadata, "annotations", AddressClaims.ANNOTATION));
        return new Held(
                claim,
                Json.text(metadata, "namespace"),
                times.since(AddressClaims.host(claim.host().name())));
    }

    private static <T> Set<T> added(AdmissionRequest request, Function<JsonNode, Set<T>> claimsOf) {
        var added = new HashSet<>(claimsOf.apply(request.requireObject()));
        var old = request.oldObject();
        if (old != null && !added.isEmpty()) {
            added.removeAll(claimsOf.apply(old));
        }
        return added;
    }

    /** Returns the objects of all namespaces, in any served version. */
    private List<JsonNode> stored(String group, String plural) {
        var served = registry.current();
        return served.kinds().versions(group).stream()
                .flatMap(version -> Stream.ofNullable(served.find(group, version, plural)))
                .limit(1)
                .flatMap(
                        resource -> resource.cache().consistent().all(resource.prefix("")).stream())
                .<JsonNode>map(each -> each.tree())
                .toList();
    }

    /** Whoever may create the same kind in a namespace can direct its traffic anyway. */
    private boolean mayCreateIn(AdmissionRequest request, String namespace) {
        return isAllowed(request, "create", namespace, "", "");
    }

    private boolean isAllowed(
            AdmissionRequest request,
            String verb,
            String namespace,
            String subresource,
            String name) {
        var resource = request.resource();
        var access =
                new RequestInfo(
                        true,
                        verb,
                        "",
                        resource.group(),
                        resource.version(),
                        namespace,
                        resource.resource(),
                        subresource,
                        name);
        return authorizer.authorize(request.user(), access) instanceof Decision.Allowed;
    }
}
