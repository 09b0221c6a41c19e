package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.net.AddressClaims;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Records the time of the {@link AddressClaims} that an update adds, if another namespace competes
 * for an address of the object. Otherwise the object stays as upstream would store it, because its
 * creation precedes every later claim anyway (ADR 109).
 */
public final class AddressClaimAdmission implements MutatingAdmissionPlugin {

    private final ResourceRegistry registry;
    private final InstantSource clock;

    public AddressClaimAdmission(ResourceRegistry registry, InstantSource clock) {
        this.registry = registry;
        this.clock = clock;
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.UPDATE;
    }

    @Override
    public void mutate(AdmissionRequest request) {
        var claimsOf = claimsOf(request.resource());
        var old = request.oldObject();
        if (claimsOf == null || old == null) {
            return;
        }
        var object = request.requireObject();
        var stored = Json.text(old, "metadata", "annotations", AddressClaims.ANNOTATION);
        if (!request.subresource().isEmpty()) {
            annotate(object, stored);
            return;
        }
        var times = new TreeMap<>(AddressClaims.of(null, stored).added());
        var all = claimsOf.apply(object);
        var added = new HashSet<>(all);
        added.removeAll(claimsOf.apply(old));
        times.keySet().retainAll(all);
        if (!added.isEmpty() && isContested(request, all, claimsOf)) {
            // The next second, so that the claim never ties with an object that already exists.
            var time = clock.instant().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1).toString();
            added.forEach(key -> times.put(key, time));
        }
        annotate(object, new AddressClaims("", times).annotation());
    }

    private boolean isContested(
            AdmissionRequest request, Set<String> own, Function<JsonNode, Set<String>> claimsOf) {
        var id = request.resource();
        var resource = registry.current().require(id.group(), id.version(), id.resource());
        return resource.cache().consistent().all(resource.prefix("")).stream()
                .map(each -> each.tree())
                .filter(each ->
                        !Json.text(each, "metadata", "namespace").equals(request.namespace()))
                .anyMatch(each -> !Collections.disjoint(own, claimsOf.apply(each)));
    }

    private static void annotate(ObjectNode object, String value) {
        var annotations = Json.objectAt(object, "metadata", "annotations");
        if (!value.isEmpty()) {
            Json.ensureObject(object, "metadata", "annotations")
                    .put(AddressClaims.ANNOTATION, value);
        } else if (annotations != null
                && annotations.remove(AddressClaims.ANNOTATION) != null
                && annotations.isEmpty()) {
            Json.ensureObject(object, "metadata").remove("annotations");
        }
    }

    /** HTTPRoutes and GRPCRoutes own nothing: every attached route may add a longer path. */
    private static @Nullable Function<JsonNode, Set<String>> claimsOf(
            AdmissionRequest.GroupVersionResource resource) {
        return switch (resource.group()) {
            case "" ->
                    resource.resource().equals("services")
                            ? AddressClaimAdmission::ofService
                            : null;
            case "networking.k8s.io" ->
                    resource.resource().equals("ingresses")
                            ? AddressClaimAdmission::ofIngress
                            : null;
            case "gateway.networking.k8s.io" ->
                    switch (resource.resource()) {
                        case "listenersets" -> AddressClaimAdmission::ofListenerSet;
                        case "tlsroutes", "tcproutes", "udproutes" ->
                                AddressClaimAdmission::ofRoute;
                        default -> null;
                    };
            default -> null;
        };
    }

    private static Set<String> ofIngress(JsonNode ingress) {
        var hosts = new HashSet<String>();
        Json.objectsAt(ingress, "spec", "rules")
                .forEach(rule -> hosts.add(Json.text(rule, "host")));
        Json.objectsAt(ingress, "spec", "tls")
                .forEach(tls -> hosts.addAll(Json.strings(tls.path("hosts"))));
        hosts.remove("");
        var keys = new HashSet<String>();
        hosts.forEach(host -> keys.add(AddressClaims.host(host)));
        return keys;
    }

    private static Set<String> ofService(JsonNode service) {
        var keys = new HashSet<String>();
        var addresses = Json.strings(Json.at(service, "spec", "externalIPs"));
        addresses.forEach(address -> keys.add(AddressClaims.externalIp(address)));
        for (var port : Json.objectsAt(service, "spec", "ports")) {
            var protocol = Json.text(port, "protocol");
            int number = port.path("port").asInt(0);
            if (!addresses.isEmpty()) {
                keys.add(AddressClaims.externalPort(protocol, number));
            }
            if (Json.text(service, "spec", "type").equals("LoadBalancer")) {
                keys.add(AddressClaims.balancerPort(protocol, number));
            }
        }
        return keys;
    }

    private static Set<String> ofListenerSet(JsonNode set) {
        var keys = new HashSet<>(Set.of(parent(set, Json.at(set, "spec", "parentRef"))));
        for (var listener : Json.objectsAt(set, "spec", "listeners")) {
            keys.add(
                    AddressClaims.listener(
                            Json.text(listener, "protocol"),
                            listener.path("port").asInt(0),
                            Json.text(listener, "hostname")));
        }
        return keys;
    }

    private static Set<String> ofRoute(JsonNode route) {
        var keys = new HashSet<String>();
        for (var reference : Json.objectsAt(route, "spec", "parentRefs")) {
            var parent = parent(route, reference);
            keys.add(parent);
            keys.add(
                    AddressClaims.section(
                            parent,
                            Json.text(reference, "sectionName"),
                            reference.path("port").asInt(0)));
        }
        var hosts = Json.strings(Json.at(route, "spec", "hostnames"));
        hosts.forEach(host -> keys.add(AddressClaims.host(host)));
        if (hosts.isEmpty()) {
            keys.add(AddressClaims.host(""));
        }
        return keys;
    }

    private static String parent(JsonNode object, JsonNode reference) {
        return AddressClaims.parent(
                reference.path("kind").asString("Gateway"),
                reference.path("namespace").asString(Json.text(object, "metadata", "namespace")),
                Json.text(reference, "name"));
    }
}
