package dev.kaptan.api.engine.extension.aggregation;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.ExtensionServer;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.cache.CacheWatcher;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.cache.ObjectSelection;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.selector.FieldSelector;
import dev.kaptan.api.model.selector.LabelSelector;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;

/**
 * Resolves an APIService's Service to one of its ready endpoints, so that the API server needs
 * neither cluster DNS nor the service proxy.
 */
final class ApiServiceEndpointResolver {

    private static final String SERVICE_NAME = "kubernetes.io/service-name";

    private final ServedResource services;
    private final ServedResource slices;

    ApiServiceEndpointResolver(ServedResources resources) {
        this.services = resources.require("", "v1", "services");
        this.slices = resources.require("discovery.k8s.io", "v1", "endpointslices");
    }

    sealed interface Resolution {

        record Resolved(ExtensionServer extension) implements Resolution {}

        /** No endpoint was found; carries upstream's condition reason and message. */
        record Unresolved(String reason, String message) implements Resolution {}
    }

    Resolution find(RemoteApiServiceSpec api) {
        String shown = "service/%s in \"%s\"".formatted(api.service(), api.namespace());
        StoredObject stored = services.readCached(services.key(api.namespace(), api.service()));
        if (stored == null) {
            return new Resolution.Unresolved("ServiceNotFound", shown + " is not present");
        }
        ObjectNode service = stored.object();
        if (Json.text(service, "spec", "type").equals("ExternalName")) {
            return server(api, Json.text(service, "spec", "externalName"), api.port());
        }
        ObjectNode port = port(service, api.port());
        if (port == null) {
            return new Resolution.Unresolved(
                    "ServicePortError", shown + " is not listening on port " + api.port());
        }
        List<CachedObject> known = slices.cache().any().list(selection(api), "", 0).objects();
        if (known.isEmpty()) {
            return new Resolution.Unresolved(
                    "EndpointsNotFound", "cannot find endpointslices for " + shown);
        }
        String name = Json.text(port, "name");
        for (CachedObject slice : known) {
            Resolution server = ready(api, slice.tree(), name);
            if (server != null) {
                return server;
            }
        }
        return new Resolution.Unresolved(
                "MissingEndpoints",
                "endpoints for %s have no addresses with port name \"%s\"".formatted(shown, name));
    }

    private static @Nullable ObjectNode port(ObjectNode service, int number) {
        return Json.objectsAt(service, "spec", "ports").stream()
                .filter(port -> port.path("port").asInt(0) == number)
                .findFirst()
                .orElse(null);
    }

    private static @Nullable Resolution ready(
            RemoteApiServiceSpec api, ObjectNode slice, String portName) {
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

    private static Resolution server(RemoteApiServiceSpec api, String host, int port) {
        return new Resolution.Resolved(
                new ExtensionServer(
                        host,
                        port,
                        api.service() + "." + api.namespace() + ".svc",
                        api.caBundle(),
                        api.insecureSkipTlsVerify()));
    }

    /** Watches the Service's endpoints. */
    CacheWatcher watch(RemoteApiServiceSpec api) {
        return slices.cache().watch(selection(api), 0);
    }

    private ObjectSelection selection(RemoteApiServiceSpec api) {
        return slices.selection(
                api.namespace(),
                LabelSelector.ofLabels(Map.of(SERVICE_NAME, api.service())),
                FieldSelector.EVERYTHING);
    }
}
