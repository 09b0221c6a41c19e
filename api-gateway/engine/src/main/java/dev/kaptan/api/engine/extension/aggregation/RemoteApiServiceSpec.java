package dev.kaptan.api.engine.extension.aggregation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.Base64;

/**
 * The spec of an APIService that is backed by a Service.
 *
 * @param name the APIService name
 * @param caBundle the PEM CA bundle for the server's certificate; empty for the host's trust store
 * @param insecureSkipTlsVerify whether to skip certificate verification
 */
record RemoteApiServiceSpec(
        String name,
        String group,
        String version,
        int groupPriority,
        int versionPriority,
        String namespace,
        String service,
        int port,
        String caBundle,
        boolean insecureSkipTlsVerify) {

    private static final int HTTPS = 443;

    /** Parses an APIService. Returns null if it has no Service or is for the core group. */
    static @Nullable RemoteApiServiceSpec of(JsonNode apiService) {
        JsonNode spec = apiService.path("spec");
        JsonNode service = spec.path("service");
        if (!service.isObject() || Json.text(spec, "group").isEmpty()) {
            return null;
        }
        return new RemoteApiServiceSpec(
                Json.text(apiService, "metadata", "name"),
                Json.text(spec, "group"),
                Json.text(spec, "version"),
                spec.path("groupPriorityMinimum").asInt(0),
                spec.path("versionPriority").asInt(0),
                Json.text(service, "namespace"),
                Json.text(service, "name"),
                service.path("port").asInt(HTTPS),
                new String(Base64.getMimeDecoder().decode(Json.text(spec, "caBundle")), UTF_8),
                spec.path("insecureSkipTLSVerify").asBoolean(false));
    }

    /** Returns the group version's path, such as {@code /apis/metrics.k8s.io/v1beta1}. */
    String path() {
        return "/apis/" + group + "/" + version;
    }
}
