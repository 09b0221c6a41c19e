package dev.kaptan.exploration.manifest;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.exploration.run.RunFailure;
import dev.kaptan.exploration.run.UserClient;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.service.CpuQuota;

import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Prepares a cluster for an operator that runs outside it.
 *
 * @param webhookUrl the scheme, host and port of the operator's webhook server
 * @param authorityPem the CA of that server's certificate
 */
public record OperatorInstaller(
        OperatorManifests manifests, String webhookUrl, String authorityPem) {

    private static final Duration TIMEOUT = CpuQuota.stretch(Duration.ofSeconds(30));
    private static final Set<String> BUILT_IN_NAMESPACES =
            Set.of("default", "kube-system", "kube-public", "kube-node-lease");

    /** Returns whether every cluster has a namespace. */
    public static boolean isBuiltIn(String namespace) {
        return BUILT_IN_NAMESPACES.contains(namespace);
    }

    /**
     * Creates the namespaces, CRDs, roles, further objects and webhook configurations.
     *
     * @throws RunFailure if the API server rejects one
     */
    public void install(TestCluster cluster) {
        var user = new UserClient(cluster);
        var objects =
                OperatorManifests.distinct(
                        Stream.concat(
                                manifests.setup().stream(), manifests.roles().objects().stream()));
        var namespaces = objects.stream().filter(each -> each.kind().equals("Namespace")).toList();
        namespaces.stream()
                .filter(each -> !isBuiltIn(each.name()))
                .forEach(each -> each.create(user));
        Stream.concat(
                        Stream.of(manifests.namespace()),
                        Stream.concat(objects.stream(), manifests.samples().stream())
                                .map(Manifest::namespace))
                .distinct()
                .filter(name ->
                        !name.isEmpty()
                                && !isBuiltIn(name)
                                && namespaces.stream().noneMatch(each -> each.name().equals(name)))
                .forEach(cluster::createNamespace);
        cluster.installCrds(manifests.crds(), () -> createCrds(user), this::routeConversion);
        objects.stream()
                .filter(each -> !namespaces.contains(each))
                .forEach(each -> each.create(user));
        manifests
                .webhooks()
                .forEach(each ->
                        each.with(configuration ->
                                        Json.objectsAt(configuration, "webhooks")
                                                .forEach(this::route))
                                .create(user));
        cluster.awaitIdle(TIMEOUT);
    }

    private List<String> createCrds(UserClient user) {
        manifests.crds().forEach(crd -> crd.with(this::routeConversion).create(user));
        manifests.crds().forEach(crd -> awaitServed(crd, user));
        return manifests.crds().stream().map(Manifest::name).toList();
    }

    private void routeConversion(ObjectNode crd) {
        var webhook = Json.objectAt(crd, "spec", "conversion", "webhook");
        if (webhook != null) {
            route(webhook);
        }
    }

    private void route(ObjectNode webhook) {
        var url = Json.text(webhook, "clientConfig", "url");
        var path =
                url.isEmpty()
                        ? Json.text(webhook, "clientConfig", "service", "path")
                        : url.replaceFirst("^[a-z]+://[^/]*", "");
        webhook.putObject("clientConfig")
                .put("url", webhookUrl + path)
                .put(
                        "caBundle",
                        Base64.getEncoder()
                                .encodeToString(authorityPem.getBytes(StandardCharsets.US_ASCII)));
    }

    private static void awaitServed(Manifest crd, UserClient user) {
        var spec = crd.object().path("spec");
        long end = System.nanoTime() + TIMEOUT.toNanos();
        for (var version : Json.objectsAt(spec, "versions")) {
            var apiVersion = Json.text(spec, "group") + "/" + Json.text(version, "name");
            while (version.path("served").asBoolean(false)
                    && user.resource(apiVersion, Json.text(spec, "names", "kind")).isEmpty()) {
                if (System.nanoTime() - end > 0) {
                    throw new RunFailure(
                            RunFailure.Reason.REJECTED,
                            "%s: %s was not established; another CRD may have the same names"
                                    .formatted(crd.file(), crd.name()));
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
        }
    }
}
