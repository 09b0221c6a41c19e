package dev.kaptan.exploration.manifest;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cluster.memory.IdleWait;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.observation.cluster.UserClient;
import dev.kaptan.observation.gateway.ClusterGateway;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.service.CpuQuota;

import tools.jackson.databind.node.ObjectNode;

import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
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
    private static final String JSON = "application/json";
    private static final Set<String> BUILT_IN_NAMESPACES =
            Set.of("default", "kube-system", "kube-public", "kube-node-lease");

    /** Returns whether every cluster has a namespace. */
    public static boolean isBuiltIn(String namespace) {
        return BUILT_IN_NAMESPACES.contains(namespace);
    }

    /**
     * Creates the namespaces, CRDs, roles, further objects, the operator's Pod and the webhook
     * configurations.
     *
     * @throws UserException if the API server rejects one
     */
    public void install(TestCluster cluster) {
        var user = new UserClient(cluster);
        // An operator that manages its own certificate replaces the caBundle.
        cluster.webhooks().trust(webhookUrl, authorityPem);
        cluster.installCrds(manifests.crds(), () -> createCrds(user), this::routeConversion);
        installObjects(cluster);
        installAccount(cluster.gateway());
        var deployment = manifests.deployment();
        if (deployment != null) {
            for (var each :
                    deployment.objects(
                            manifests.namespace(),
                            manifests.roles().account(),
                            !cluster.hasRealNodes())) {
                each.create(user);
                cluster.awaitIdle(TIMEOUT);
            }
            // An operator may register webhooks by itself, for a Service that selects its Pod.
            var pod =
                    cluster.gateway()
                            .get(
                                    "/api/v1/namespaces/%s/pods/%s"
                                            .formatted(
                                                    manifests.namespace(), deployment.podName()));
            cluster.webhooks().redirect(Json.text(pod, "status", "podIP"), webhookUrl);
        }
        manifests
                .webhooks()
                .forEach(each ->
                        each.with(configuration ->
                                        Json.objectsAt(configuration, "webhooks")
                                                .forEach(this::route))
                                .create(user));
        cluster.awaitIdle(TIMEOUT);
    }

    /**
     * Creates only the namespaces, roles and further objects, in a cluster that has the CRDs.
     *
     * @throws UserException if the API server rejects one
     */
    public void installObjects(TestCluster cluster) {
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
                        Stream.concat(objects.stream(), manifests.allSamples().stream())
                                .map(Manifest::namespace))
                .distinct()
                .filter(name ->
                        !name.isEmpty()
                                && !isBuiltIn(name)
                                && namespaces.stream().noneMatch(each -> each.name().equals(name)))
                .forEach(name -> createNamespace(cluster, name));
        objects.stream()
                .filter(each -> !namespaces.contains(each))
                .forEach(each -> create(each, user));
    }

    /** A test may have created the accounts of the operator's Pods, and their bindings. */
    private static void create(Manifest manifest, UserClient user) {
        try {
            manifest.create(user);
        } catch (IllegalArgumentException rejected) {
            if (!(manifest.kind().matches("ServiceAccount|(Cluster)?RoleBinding")
                    && rejected.getCause() instanceof ApiException cause
                    && cause.code() == HttpURLConnection.HTTP_CONFLICT)) {
                throw rejected;
            }
        }
    }

    private static void createNamespace(TestCluster cluster, String name) {
        try {
            cluster.createNamespace(name);
        } catch (ApiException rejection) {
            if (rejection.code() != HttpURLConnection.HTTP_CONFLICT) { // a test has created it
                throw new UserException(rejection.getMessage(), rejection);
            }
        }
    }

    private List<String> createCrds(UserClient user) {
        manifests.crds().forEach(crd -> crd.with(this::routeConversion).create(user));
        manifests.crds().forEach(crd -> awaitServed(crd, user));
        return manifests.crds().stream().map(Manifest::name).toList();
    }

    /**
     * Without roles, the operator is an administrator also with the token of its ServiceAccount.
     */
    private void installAccount(ClusterGateway gateway) {
        var name = manifests.roles().account();
        var account = Json.object().put("apiVersion", "v1").put("kind", "ServiceAccount");
        account.putObject("metadata").put("name", name).put("namespace", manifests.namespace());
        if (!name.equals("default") && new Manifest("", account).among(manifests.setup()) == null) {
            gateway.send(
                    "POST",
                    "/api/v1/namespaces/" + manifests.namespace() + "/serviceaccounts",
                    JSON,
                    account.toString());
        }
        if (manifests.roles().objects().isEmpty()) {
            var binding =
                    Json.object()
                            .put("apiVersion", "rbac.authorization.k8s.io/v1")
                            .put("kind", "ClusterRoleBinding");
            binding.putObject("metadata").put("name", "kaptan:operator");
            binding.putObject("roleRef").put("kind", "ClusterRole").put("name", "cluster-admin");
            binding.putArray("subjects")
                    .addObject()
                    .put("kind", "ServiceAccount")
                    .put("name", name)
                    .put("namespace", manifests.namespace());
            gateway.send(
                    "POST",
                    "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
                    JSON,
                    binding.toString());
        }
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

        for (var version : Json.objectsAt(spec, "versions")) {
            var apiVersion = Json.text(spec, "group") + "/" + Json.text(version, "name");
            if (version.path("served").asBoolean(false)
                    && !IdleWait.poll(
                                    () ->
                                            user.resource(
                                                                    apiVersion,
                                                                    Json.text(
                                                                            spec, "names", "kind"))
                                                            .isEmpty()
                                                    ? List.of(crd.name())
                                                    : List.of(),
                                    TIMEOUT)
                            .isEmpty()) {
                throw new UserException(
                        "%s: %s was not established; another CRD may have the same names"
                                .formatted(crd.source(), crd.name()));
            }
        }
    }
}
