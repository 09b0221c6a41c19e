package dev.kaptan.api.engine.endpoints.discovery;

import dev.kaptan.api.engine.endpoints.output.AcceptClause;
import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Serves {@code /statusz} (KEP-4827) and {@code /flagz} (KEP-4828), as text or as objects. */
public final class DebugEndpoints {

    private static final String COMPONENT = "kube-apiserver";
    private static final String GROUP = "config.k8s.io";
    private static final List<String> VERSIONS = List.of("v1beta1", "v1alpha1");

    private final KubernetesRelease release;
    private final Map<String, String> flags;
    private final Clock clock;
    private final Instant started;

    public DebugEndpoints(KubernetesRelease release, Map<String, String> flags, Clock clock) {
        this.release = release;
        this.flags = new TreeMap<>(flags);
        this.clock = clock;
        this.started = clock.instant();
    }

    /** Returns the pages that the release serves. */
    List<String> paths() {
        var paths = new ArrayList<String>();
        if (release.enables(FeatureGate.COMPONENT_FLAGZ)) {
            paths.add("/flagz");
        }
        if (release.enables(FeatureGate.COMPONENT_STATUSZ)) {
            paths.add("/statusz");
        }
        return paths;
    }

    ApiResponse serve(String path, String accept) {
        if (!paths().contains(path)) {
            throw ApiException.unknownPath();
        }
        boolean isStatus = path.equals("/statusz");
        String kind = isStatus ? "Statusz" : "Flagz";
        for (AcceptClause clause : AcceptClause.byPreference(accept)) {
            if (List.of("", "*/*", "text/*", "text/plain").contains(clause.type())) {
                return HealthEndpoints.text(
                        200, heading(path) + (isStatus ? statusText() : flagsText()));
            }
            OutputFormat format = format(clause, kind);
            if (format != null) {
                ObjectNode page =
                        Json.object()
                                .put("kind", kind)
                                .put("apiVersion", GROUP + "/" + clause.parameters().get("v"));
                page.putObject("metadata").put("name", COMPONENT);
                return ResponseEncoder.tree(
                        200, page.setAll(isStatus ? status() : flags()), format, List.of());
            }
        }
        throw ApiException.notAcceptable(
                List.of("application/json", "application/yaml", "text/plain"));
    }

    /** As upstream, a client gets an object only if it names the kind and its version. */
    private static @Nullable OutputFormat format(AcceptClause clause, String kind) {
        var parameters = clause.parameters();
        boolean named =
                kind.equals(parameters.get("as"))
                        && GROUP.equals(parameters.get("g"))
                        && VERSIONS.contains(parameters.getOrDefault("v", ""));
        return named && List.of("application/json", "application/yaml").contains(clause.type())
                ? OutputFormat.ofStatus(clause.type())
                : null;
    }

    private static String heading(String path) {
        return "\n%s %s\nWarning: This endpoint is not meant to be machine parseable, has no formatting compatibility guarantees and is for debugging purposes only.\n\n"
                .formatted(COMPONENT, path.substring(1));
    }

    private ObjectNode status() {
        ObjectNode status =
                Json.object()
                        .put("startTime", MetadataFields.format(started))
                        .put("uptimeSeconds", uptime().toSeconds())
                        .put("goVersion", "")
                        .put("binaryVersion", binaryVersion())
                        .put("emulationVersion", release.toString());
        debugPaths().forEach(status.putArray("paths")::add);
        return status;
    }

    private String statusText() {
        Duration up = uptime();
        return "Started: %s\nUp: %d hr %02d min %02d sec\nBinary version: %s\nEmulation version: %s\nPaths: %s\n"
                .formatted(
                        MetadataFields.format(started),
                        up.toHours(),
                        up.toMinutesPart(),
                        up.toSecondsPart(),
                        binaryVersion(),
                        release,
                        String.join(" ", debugPaths()));
    }

    private String binaryVersion() {
        return release.gitVersion().substring(1);
    }

    private Duration uptime() {
        Duration up = Duration.between(started, clock.instant());
        return up.isNegative() ? Duration.ZERO : up;
    }

    private List<String> debugPaths() {
        var paths =
                new ArrayList<>(List.of("/healthz", "/livez", "/metrics", "/readyz", "/version"));
        paths.addAll(paths());
        paths.remove("/statusz");
        paths.sort(null);
        return paths;
    }

    private ObjectNode flags() {
        ObjectNode page = Json.object();
        flags.forEach(page.putObject("flags")::put);
        return page;
    }

    private String flagsText() {
        var text = new StringBuilder();
        flags.forEach((name, value) -> text.append(name).append('=').append(value).append('\n'));
        return text.toString();
    }
}
