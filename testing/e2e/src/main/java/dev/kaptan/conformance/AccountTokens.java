package dev.kaptan.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import tools.jackson.databind.JsonNode;

import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;

/** Tokens of service accounts within Pods, and who can check them. */
final class AccountTokens {

    private static final String PREFIX = "[sig-auth] ServiceAccounts ";
    private static final String MOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";
    private static final String EXTRA = "/status/user/extra/authentication.kubernetes.io~1";

    private AccountTokens() {}

    static List<Scenario> scenarios() {
        return List.of(
                Scenario.of(PREFIX + "should allow opting out", AccountTokens::chosen),
                Scenario.of(PREFIX + "should mount an API token", AccountTokens::mounted)
                        .isolated(),
                Scenario.of(PREFIX + "should mount projected", AccountTokens::projected).isolated(),
                Scenario.of(PREFIX + "ServiceAccountIssuerDiscovery", AccountTokens::discovered));
    }

    private static void account(Cluster cluster, String name, String fields) {
        cluster.create(
                cluster.core("serviceaccounts"),
                "{metadata: {name: %s}%s}".formatted(name, fields));
    }

    /** The Pod decides; where it is silent, its account does. */
    private static void chosen(Cluster cluster) {
        account(cluster, "silent", "");
        account(cluster, "always", ", automountServiceAccountToken: true");
        account(cluster, "never", ", automountServiceAccountToken: false");
        for (String account : List.of("silent", "always", "never")) {
            for (String own : List.of("", "true", "false")) {
                String choice =
                        own.isEmpty() ? "" : "automountServiceAccountToken: %s,".formatted(own);
                JsonNode pod =
                        Pods.create(
                                cluster,
                                "pod-%s-%s".formatted(account, own.isEmpty() ? "silent" : own),
                                "pod",
                                "{serviceAccountName: %s, %s %s"
                                        .formatted(account, choice, Pods.SPEC.substring(1)));
                boolean wanted = own.isEmpty() ? !account.equals("never") : own.equals("true");
                Expect.same(
                        wanted,
                        Json.texts(pod.at("/spec/containers/0/volumeMounts"), "/mountPath")
                                .contains(MOUNT),
                        "whether there is a token in " + Pods.name(pod));
            }
        }
    }

    private static void mounted(Cluster cluster) throws InterruptedException {
        account(cluster, "tester", "");
        Pods.create(
                cluster, "pod", "pod", "{serviceAccountName: tester, " + Pods.SPEC.substring(1));
        JsonNode pod = Pods.await(cluster, "pod", "is ready", Pods::isReady);
        Expect.same(
                cluster.get(cluster.core("configmaps/kube-root-ca.crt"))
                        .ok()
                        .at("/data/ca.crt")
                        .asString(),
                Files.read(cluster, MOUNT + "/ca.crt"),
                "the authority");
        Expect.same(
                cluster.namespace(), Files.read(cluster, MOUNT + "/namespace"), "the namespace");
        JsonNode review = review(cluster, Files.read(cluster, MOUNT + "/token"));
        Expect.same(
                "system:serviceaccount:%s:tester".formatted(cluster.namespace()),
                review.at("/status/user/username").asString(""),
                "the user in " + review);
        String node = pod.at("/spec/nodeName").asString();
        Expect.same("pod", extra(review, "pod-name"), "the Pod in the token");
        Expect.same(Pods.uid(pod), extra(review, "pod-uid"), "the Pod's uid");
        Expect.same(node, extra(review, "node-name"), "the node");
        Expect.same(
                Pods.uid(cluster.get("/api/v1/nodes/" + node).ok()),
                extra(review, "node-uid"),
                "the node's uid");
        Expect.that(extra(review, "credential-id").startsWith("JTI="), "an id", review);
    }

    private static String extra(JsonNode review, String name) {
        return review.at(EXTRA + name + "/0").asString("");
    }

    private static JsonNode review(Cluster cluster, String token) {
        return cluster.post(
                        "/apis/authentication.k8s.io/v1/tokenreviews",
                        "{\"spec\": {\"token\": \"%s\"}}".formatted(token))
                .ok();
    }

    private static void projected(Cluster cluster) throws InterruptedException {
        String token =
                Outputs.of(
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

    /** One of the three parts of a token. */
    private static JsonNode part(String token, int index) {
        return Json.tree(new String(decode(token.split("\\.")[index]), UTF_8));
    }

    private static byte[] decode(String text) {
        return Base64.getUrlDecoder().decode(text);
    }

    /** An account finds the keys by which its own token can be checked. */
    private static void discovered(Cluster cluster) throws GeneralSecurityException {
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
            var asAccount = new Cluster(client, cluster.namespace());
            JsonNode issuer = asAccount.get("/.well-known/openid-configuration").ok();
            Expect.same(part(token, 1).path("iss"), issuer.path("issuer"), "the issuer");
            String keys = URI.create(issuer.path("jwks_uri").asString()).getPath();
            JsonNode id = part(token, 0).path("kid");
            JsonNode key =
                    Json.items(asAccount.get(keys).ok().path("keys")).stream()
                            .filter(each -> each.path("kid").equals(id))
                            .findFirst()
                            .orElseThrow(() -> new AssertionError("no key " + id));
            Expect.that(new TokenKey(key).hasSigned(token), "a sound signature", key);
        }
    }
}
