package dev.kaptan.api.engine.admission.podsecurity;

import static dev.kaptan.api.engine.admission.podsecurity.ViolationMessages.containers;
import static dev.kaptan.api.engine.admission.podsecurity.ViolationMessages.plural;
import static dev.kaptan.api.engine.admission.podsecurity.ViolationMessages.quoted;
import static dev.kaptan.api.engine.admission.podsecurity.ViolationMessages.setters;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Pod Security checks that restrict access to the host: namespaces, paths, ports, probe hosts and
 * HostProcess.
 */
final class HostAccessChecks {

    private HostAccessChecks() {}

    static @Nullable PodSecurityViolation namespaces(PodSecurityView pod, int minor) {
        List<String> shared =
                Stream.of("hostNetwork", "hostPID", "hostIPC")
                        .filter(field -> pod.spec().path(field).asBoolean(false))
                        .map(field -> field + "=true")
                        .toList();
        return shared.isEmpty()
                ? null
                : new PodSecurityViolation("host namespaces", String.join(", ", shared));
    }

    static @Nullable PodSecurityViolation paths(PodSecurityView pod, int minor) {
        List<String> volumes =
                Json.objectsAt(pod.spec(), "volumes").stream()
                        .filter(volume -> volume.path("hostPath").isObject())
                        .map(PodSecurityView::name)
                        .toList();
        return volumes.isEmpty()
                ? null
                : new PodSecurityViolation(
                        "hostPath volumes", plural("volume", volumes) + " " + quoted(volumes));
    }

    static @Nullable PodSecurityViolation ports(PodSecurityView pod, int minor) {
        Set<String> ports = new TreeSet<>();
        List<String> users =
                pod.containersThat(container -> {
                    List<String> taken =
                            Json.objectsAt(container, "ports").stream()
                                    .map(port -> port.path("hostPort").asInt(0))
                                    .filter(port -> port != 0)
                                    .map(String::valueOf)
                                    .toList();
                    ports.addAll(taken);
                    return !taken.isEmpty();
                });
        return users.isEmpty()
                ? null
                : new PodSecurityViolation(
                        "hostPort",
                        "%s %s %s %s"
                                .formatted(
                                        containers(users),
                                        users.size() == 1 ? "uses" : "use",
                                        plural("hostPort", ports),
                                        String.join(", ", ports)));
    }

    /**
     * Forbids {@code host} in probes and lifecycle hooks, through which a Pod could reach other
     * hosts from the node's network (KEP-4559).
     */
    static @Nullable PodSecurityViolation probes(PodSecurityView pod, int minor) {
        Set<String> names = new TreeSet<>();
        Set<String> hosts = new TreeSet<>();
        for (ObjectNode container : pod.containers()) {
            handlers(container)
                    .flatMap(handler -> Stream.of("httpGet", "tcpSocket").map(handler::path))
                    .map(target -> target.path("host").asString(""))
                    .filter(host -> !host.isEmpty())
                    .forEach(host -> {
                        names.add(PodSecurityView.name(container));
                        hosts.add(host);
                    });
        }
        return hosts.isEmpty()
                ? null
                : new PodSecurityViolation(
                        "probe or lifecycle host",
                        "%s %s %s %s"
                                .formatted(
                                        containers(names),
                                        names.size() == 1 ? "uses" : "use",
                                        plural("probe or lifecycle host", hosts),
                                        quoted(hosts)));
    }

    private static Stream<JsonNode> handlers(ObjectNode container) {
        JsonNode lifecycle = container.path("lifecycle");
        return Stream.of(
                container.path("livenessProbe"),
                container.path("readinessProbe"),
                container.path("startupProbe"),
                lifecycle.path("postStart"),
                lifecycle.path("preStop"));
    }

    static @Nullable PodSecurityViolation windowsProcess(PodSecurityView pod, int minor) {
        return PodSecurityViolation.by(
                "hostProcess",
                setters(
                        isHostProcess(pod.security()),
                        pod.containersWith(HostAccessChecks::isHostProcess)),
                "must not set securityContext.windowsOptions.hostProcess=true");
    }

    private static boolean isHostProcess(JsonNode securityContext) {
        return Json.at(securityContext, "windowsOptions", "hostProcess").asBoolean(false);
    }
}
