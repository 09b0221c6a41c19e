package dev.kaptan.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import tools.jackson.databind.JsonNode;

import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;

/** Conformance tests for service account tokens in Pods and their verification. */
final class ServiceAccountTokenScenarios {

    private static final String PREFIX = "[sig-auth] ServiceAccounts ";
    private static final String MOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";
    private static final String EXTRA = "/status/user/extra/authentication.kubernetes.io~1";

    private ServiceAccountTokenScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        PREFIX + "should allow opting out",
                        ServiceAccountTokenScenarios::automountPrecedence),
                ConformanceScenario.of(
                                PREFIX + "should mount an API token",
                                ServiceAccountTokenScenarios::mounted)
                        .isolated(),
                ConformanceScenario.of(
                                PREFIX + "should mount projected",
                                ServiceAccountTokenScenarios::projected)
                        .isolated(),
                ConformanceScenario.of(
                        PREFIX + "ServiceAccountIssuerDiscovery",
                        ServiceAccountTokenScenarios::discovered));
    }

    private static void account(ClusterFixture cluster, String name, String fields) {
        cluster.create(
                cluster.core("serviceaccounts"),
                "{metadata: {name: %s}%s}".formatted(name, fields));
    }

    /** Checks that the Pod's automount setting overrides the ServiceAccount's. */
    private static void automountPrecedence(ClusterFixture cluster) {
        account(cluster, "silent", "");
        account(cluster, "always", ", automountServiceAccountToken: true");
        account(cluster, "never", ", automountServiceAccountToken: false");
        for (String account : List.of("silent", "always", "never")) {
            for (String own : List.of("", "true", "false")) {
                String choice =
                        own.isEmpty() ? "" : "automountServiceAccountToken: %s,".formatted(own);
                JsonNode pod =
                        PodFixtures.create(
                                cluster,
                                "pod-%s-%s".formatted(account, own.isEmpty() ? "silent" : own),
                                "pod",
                                "{serviceAccountName: %s, %s %s"
                                        .formatted(account, choice, PodFixtures.SPEC.substring(1)));
                boolean desired = own.isEmpty() ? !account.equals("never") : own.equals("true");
                Expect.same(
                        desired,
                        JsonTrees.strings(pod.at("/spec/containers/0/volumeMounts"), "/mountPath")
                                .contains(MOUNT),
                        "whether there is a token in " + PodFixtures.name(pod));
            }
        }
    }

    private static void mounted(ClusterFixture cluster) throws InterruptedException {
        account(cluster, "tester", "");
        PodFixtures.create(
                cluster,
                "pod",
                "pod",
                "{serviceAccountName: tester, " + PodFixtures.SPEC.substring(1));
        JsonNode pod = PodFixtures.await(cluster, "pod", "is ready", PodFixtures::isReady);
        Expect.same(
                cluster.get(cluster.core("configmaps/kube-root-ca.crt"))
                        .ok()
                        .at("/data/ca.crt")
                        .asString(),
                PodFileReader.read(cluster, MOUNT + "/ca.crt"),
                "the authority");
        Expect.same(
                cluster.namespace(),
                PodFileReader.read(cluster, MOUNT + "/namespace"),
                "the namespace");
        JsonNode review = review(cluster, PodFileReader.read(cluster, MOUNT + "/token"));
        Expect.same(
                "system:serviceaccount:%s:tester".formatted(cluster.namespace()),
                review.at("/status/user/username").asString(""),
                "the user in " + review);
        String node = pod.at("/spec/nodeName").asString();
        Expect.same("pod", extra(review, "pod-name"), "the Pod in the token");
        Expect.same(PodFixtures.uid(pod), extra(review, "pod-uid"), "the Pod's uid");
        Expect.same(node, extra(review, "node-name"), "the node");
        Expect.same(
                PodFixtures.uid(cluster.get("/api/v1/nodes/" + node).ok()),
                extra(review, "node-uid"),
                "the node's uid");
        Expect.that(extra(review, "credential-id").startsWith("JTI="), "an id", review);
    }

    private static String extra(JsonNode review, String name) {
        return review.at(EXTRA + name + "/0").asString("");
    }

    private static JsonNode review(ClusterFixture cluster, String token) {
        return cluster.post(
                        "/apis/authentication.k8s.io/v1/tokenreviews",
                        "{\"spec\": {\"token\": \"%s\"}}".formatted(token))
                .ok();
    }

    private static void projected(ClusterFixture cluster) throws InterruptedException {
        String token =
                ShortLivedPods.of(
                                cluster,
                                """
                                volumes: [{name: v, projected: {sources: [
                                  {serviceAccountToken: {path: token, expirationSeconds: 3600}}]}}],
                                """,
                                "volumeMounts: [{name: v, mountPath: /test-volume}],",
                                "cat /test-volume/token")
                        .strip();
        JsonNode claims = part(token, 1);
        Expect.same(
                3600L,
                claims.path("exp").asLong() - claims.path("iat").asLong(),
                "the seconds that the token is valid");
        Expect.same(
                "system:serviceaccount:%s:default".formatted(cluster.namespace()),
                claims.path("sub").asString(""),
                "whose token it is");
    }

    /** Decodes one of the three parts of a JWT. */
    private static JsonNode part(String token, int index) {
        return JsonTrees.tree(new String(decode(token.split("\\.")[index]), UTF_8));
    }

    private static byte[] decode(String text) {
        return Base64.getUrlDecoder().decode(text);
    }

    /** Checks that a service account can discover the keys that verify its token. */
    private static void discovered(ClusterFixture cluster) throws GeneralSecurityException {
        account(cluster, "tester", "");
        String token =
                cluster.post(cluster.core("serviceaccounts/tester/token"), "{\"spec\": {}}")
                        .ok()
                        .at("/status/token")
                        .asString();
        var config =
                new ConfigBuilder(cluster.client().getConfiguration())
                        .withClientCertData(null)
                        .withClientCertFile(null)
                        .withClientKeyData(null)
                        .withClientKeyFile(null)
                        .withOauthToken(token)
                        .build();
        try (var client = new KubernetesClientBuilder().withConfig(config).build()) {
            var asAccount = new ClusterFixture(client, cluster.namespace(), cluster.hostName());
            JsonNode issuer = asAccount.get("/.well-known/openid-configuration").ok();
            Expect.same(part(token, 1).path("iss"), issuer.path("issuer"), "the issuer");
            String keys = URI.create(issuer.path("jwks_uri").asString()).getPath();
            JsonNode id = part(token, 0).path("kid");
            JsonNode key =
                    JsonTrees.items(asAccount.get(keys).ok().path("keys")).stream()
                            .filter(each -> each.path("kid").equals(id))
                            .findFirst()
                            .orElseThrow(() -> new AssertionError("no key " + id));
            Expect.that(new JsonWebKey(key).verifies(token), "a sound signature", key);
        }
    }
}
