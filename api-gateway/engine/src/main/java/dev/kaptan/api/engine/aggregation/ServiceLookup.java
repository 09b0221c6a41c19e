package dev.kaptan.api.engine.aggregation;

import dev.kaptan.api.engine.cache.CachedObject;
import dev.kaptan.api.engine.cache.Selection;
import dev.kaptan.api.engine.cache.Subscription;
import dev.kaptan.api.engine.request.ApiResponse.Extension;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.Resources;
import dev.kaptan.api.engine.resource.Stored;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.selector.FieldSelector;
import dev.kaptan.api.model.selector.LabelSelector;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;

/**
 * Finds a server behind the Service of an APIService: one of its ready endpoints, so that this
 * server needs neither the cluster's DNS nor its service proxy.
 */
final class ServiceLookup {

    private static final String SERVICE_NAME = "kubernetes.io/service-name";

    private final Resource services;
    private final Resource slices;

    ServiceLookup(Resources resources) {
        this.services = resources.require("", "v1", "services");
        this.slices = resources.require("discovery.k8s.io", "v1", "endpointslices");
    }

    sealed interface Found {

        record Server(Extension extension) implements Found {}

        /** Reason and message of the condition, upstream's. */
        record Nothing(String reason, String message) implements Found {}
    }

    Found find(RemoteApi api) {
        String shown = "service/%s in \"%s\"".formatted(api.service(), api.namespace());
        Stored stored = services.base(services.key(api.namespace(), api.service()));
        if (stored == null) {
            return new Found.Nothing("ServiceNotFound", shown + " is not present");
        }
        ObjectNode service = stored.object();
        if (Json.text(service, "spec", "type").equals("ExternalName")) {
            return server(api, Json.text(service, "spec", "externalName"), api.port());
        }
        ObjectNode port = port(service, api.port());
        if (port == null) {
            return new Found.Nothing(
                    "ServicePortError", shown + " is not listening on port " + api.port());
        }
        List<CachedObject> known = slices.cache().any().list(selection(api), "", 0).objects();
        if (known.isEmpty()) {
            return new Found.Nothing(
                    "EndpointsNotFound", "cannot find endpointslices for " + shown);
        }
        String name = Json.text(port, "name");
        for (CachedObject slice : known) {
            Found server = ready(api, slice.tree(), name);
            if (server != null) {
                return server;
            }
        }
        return new Found.Nothing(
                "MissingEndpoints",
                "endpoints for %s have no addresses with port name \"%s\"".formatted(shown, name));
    }

    private static @Nullable ObjectNode port(ObjectNode service, int number) {
        return Json.objectsAt(service, "spec", "ports").stream()
                .filter(port -> port.path("port").asInt(0) == number)
                .findFirst()
                .orElse(null);
    }

    private static @Nullable Found ready(RemoteApi api, ObjectNode slice, String portName) {
        int port =
                Json.objectsAt(slice, "ports").stream()
                        .filter(each -> Json.text(each, "name").equals(portName))
                        .mapToInt(each -> each.path("port").asInt(0))
                        .findFirst()
                        .orElse(0);
        return Json.objectsAt(slice, "endpoints").stream()
                .filter(each -> port > 0)
                .filter(each -> Json.at(each, "conditions", "ready").asBoolean(true))
                .map(each -> each.path("addresses").path(0).asString(""))
                .filter(address -> !address.isEmpty())
                .findFirst()
                .map(address -> server(api, address, port))
                .orElse(null);
    }

    private static Found server(RemoteApi api, String host, int port) {
        return new Found.Server(
                new Extension(
                        host,
                        port,
                        api.service() + "." + api.namespace() + ".svc",
                        api.authorities(),
                        api.anyCertificate()));
    }

    /** Tells of every change of the Service's endpoints. */
    Subscription watch(RemoteApi api) {
        return slices.cache().watch(selection(api), 0);
    }

    private Selection selection(RemoteApi api) {
        return slices.selection(
                api.namespace(),
                LabelSelector.ofLabels(Map.of(SERVICE_NAME, api.service())),
                FieldSelector.EVERYTHING);
    }
}
