package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.model.builtin.BetaKind;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;

class BetaVersionsTest {

    private static final String DEVICES = "/apis/resource.k8s.io/";
    private static final String CLAIMS = "/namespaces/default/resourceclaims";
    private static final String OLD_CLAIMS = DEVICES + "v1beta1" + CLAIMS;
    private static final String OLD_CLAIM =
            """
            {"metadata": {"name": "a"}, "spec": {"devices": {"requests": [{"name": "r", %s}]}}}
            """;

    private TestServer cluster;

    private void start(KubernetesRelease release) {
        var betas = BetaKind.ALL.stream().filter(beta -> beta.existsIn(release)).toList();
        cluster =
                new TestServer(
                        new ServedApis(release, kind -> true, betas),
                        new InMemoryKeyValueStore(Clock.systemUTC()));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private ObjectNode apply(String version, String manager, String spec) {
        return TestServer.tree(cluster.send(applying(version, manager, spec)));
    }

    private static TestServer.Call applying(String version, String manager, String spec) {
        String body =
                """
                {"apiVersion": "resource.k8s.io/%s", "kind": "ResourceSlice", "metadata": {"name": "s"}, "spec": {%s}}
                """
                        .formatted(version, spec);
        return call("PATCH", DEVICES + version + "/resourceslices/s?fieldManager=" + manager, body)
                .typed("application/apply-patch+yaml");
    }

    @Test
    void noneIsServedUnlessRequested() {
        cluster = new TestServer();

        assertThat(cluster.get("/apis").toString()).doesNotContain("resource.k8s.io/v1beta");
        assertThat(cluster.failure(call("GET", OLD_CLAIMS, "")).status().code()).isEqualTo(404);
    }

    @Test
    void eachIsDiscoveredAndDescribed() {
        start(KubernetesRelease.V1_36);

        assertThat(
                        cluster.get("/apis/resource.k8s.io")
                                .path("versions")
                                .findValuesAsString("version"))
                .containsExactly("v1", "v1beta2", "v1beta1");
        for (BetaKind beta : BetaKind.ALL) {
            String path = "/apis/" + beta.group() + "/" + beta.version();
            assertThat(cluster.get(path).findValuesAsString("name")).contains(beta.plural());
            assertThat(Json.text(cluster.get(path + "/" + beta.plural()), "apiVersion"))
                    .endsWith(beta.version());
            assertThat(
                            cluster.get("/openapi/v3" + path)
                                    .path("paths")
                                    .has(path + "/" + beta.plural()))
                    .isTrue();
        }
    }

    @Test
    void aClaimIsOneObjectInAllVersions() throws Exception {
        start(KubernetesRelease.V1_36);
        try (var watch =
                new BackgroundWatch(
                        cluster, DEVICES + "v1beta2" + CLAIMS + "?watch=1", "application/json")) {
            var created =
                    cluster.post(OLD_CLAIMS, OLD_CLAIM.formatted("\"deviceClassName\": \"gpu\""));

            String request =
                    "\"deviceClassName\": \"gpu\", \"allocationMode\": \"ExactCount\", \"count\":"
                            + " 1";
            var nested = Json.parse("[{\"name\": \"r\", \"exactly\": {%s}}]".formatted(request));
            assertThat(created.at("/spec/devices/requests"))
                    .isEqualTo(Json.parse("[{\"name\": \"r\", %s}]".formatted(request)));
            assertThat(cluster.get(OLD_CLAIMS).at("/items/0/spec")).isEqualTo(created.path("spec"));
            assertThat(cluster.get(DEVICES + "v1" + CLAIMS + "/a").at("/spec/devices/requests"))
                    .isEqualTo(nested);
            var event = watch.next().path("object");
            assertThat(Json.text(event, "apiVersion")).isEqualTo("resource.k8s.io/v1beta2");
            assertThat(event.at("/spec/devices/requests")).isEqualTo(nested);

            assertThat(cluster.put(OLD_CLAIMS + "/a", created))
                    .as("an update without changes")
                    .isEqualTo(created);
            cluster.merge(OLD_CLAIMS + "/a", "{\"metadata\": {\"labels\": {\"k\": \"v\"}}}");
            watch.expect("MODIFIED", "a");
            cluster.delete(OLD_CLAIMS + "/a");
            watch.expect("DELETED", "a");
        }
    }

    @Test
    void managersOfDifferentVersionsShareASlice() {
        start(KubernetesRelease.V1_36);
        apply(
                "v1",
                "one",
                """
                "driver": "gpu.example.com", "nodeName": "n", "pool": {"name": "p", "resourceSliceCount": 1}
                """);
        apply(
                "v1beta1",
                "two",
                """
                "devices": [{"name": "d", "basic": {"taints": [{"key": "k", "effect": "NoSchedule"}]}}]
                """);

        var slice =
                cluster.get(DEVICES + "v1beta2/resourceslices?fieldSelector=spec.nodeName%3Dn")
                        .at("/items/0");
        assertThat(slice.at("/spec/devices/0/taints/0").propertyNames())
                .containsExactlyInAnyOrder("key", "effect", "timeAdded");
        assertThat(slice.at("/metadata/generation").asInt()).isEqualTo(2);
        assertThat(cluster.failure(applying("v1", "one", "\"devices\": [{\"name\": \"e\"}]")))
                .hasMessageContaining("conflict with \"two\": .spec.devices");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    "deviceClassName": "A"                        | exactly.deviceClassName: Invalid value
                    "deviceClassName": ""                         | exactly one of `exactly` or `firstAvailable`
                    "deviceClassName": "gpu", "adminAccess": true | admin access to devices requires
                    "deviceClassName": "gpu", "count": 2          | exceeded quota
                    """)
    void theRulesOfTheStableVersionApply(String request, String error) {
        start(KubernetesRelease.V1_34);
        String quotas = "/api/v1/namespaces/default/resourcequotas";
        String amount = "{\"gpu.deviceclass.resource.k8s.io/devices\": \"%d\"}";
        cluster.post(quotas, "{\"metadata\": {\"name\": \"q\"}}");
        cluster.merge(
                quotas + "/q/status",
                "{\"status\": {\"hard\": %s, \"used\": %s}}"
                        .formatted(amount.formatted(1), amount.formatted(0)));

        assertThat(cluster.failure(call("POST", OLD_CLAIMS, OLD_CLAIM.formatted(request))))
                .hasMessageContaining(error);
    }

    @Test
    void aVersionWarnsFromTheReleaseThatDeprecatedIt() {
        start(KubernetesRelease.V1_35);

        assertThat(((ApiResponse.Document) cluster.send(call("GET", OLD_CLAIMS, ""))).warnings())
                .containsExactly(
                        "resource.k8s.io/v1beta1 ResourceClaim is deprecated in v1.35+, unavailable"
                                + " in v1.38+");
        assertThat(
                        ((ApiResponse.Document)
                                        cluster.send(call("GET", DEVICES + "v1beta2" + CLAIMS, "")))
                                .warnings())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void beforeItsStableVersionAMutatingPolicyNeedsItsGate(boolean gate) {
        start(KubernetesRelease.V1_34.with(FeatureGate.MUTATING_ADMISSION_POLICY, gate));
        String policies = "/apis/admissionregistration.k8s.io/v1beta1/mutatingadmissionpolic";
        cluster.post(
                policies + "ies",
                """
                {"metadata": {"name": "p"}, "spec": {"reinvocationPolicy": "Never",
                 "matchConstraints": {"resourceRules": [{"apiGroups": [""], "apiVersions": ["v1"],
                   "operations": ["CREATE"], "resources": ["configmaps"]}]},
                 "mutations": [{"patchType": "ApplyConfiguration",
                   "applyConfiguration": {"expression": "Object{data: {'k': 'v'}}"}}]}}
                """);
        cluster.post(
                policies + "ybindings",
                "{\"metadata\": {\"name\": \"b\"}, \"spec\": {\"policyName\": \"p\"}}");

        var map =
                cluster.post(
                        "/api/v1/namespaces/default/configmaps",
                        "{\"metadata\": {\"name\": \"m\"}}");

        assertThat(map.has("data")).isEqualTo(gate);
        assertThat(cluster.get("/apis/admissionregistration.k8s.io/v1").toString())
                .doesNotContain("mutatingadmissionpolic");
        assertThat(
                        cluster.failure(call("GET", policies.replace("v1beta1", "v1") + "ies", ""))
                                .status()
                                .code())
                .isEqualTo(404);
    }

    @Test
    void aCrdWithTheNameOfABetaKindDoesNotAffectOthers() {
        start(KubernetesRelease.V1_36);
        var crds = new TestCrds(cluster);
        String clash =
                TestCrds.crd("crontabs")
                        .toString()
                        .replace("example.com", "resource.k8s.io")
                        .replace("CronTab", "DeviceClass")
                        .replace("\"v1\"", "\"v1beta2\"");
        var crd = (ObjectNode) Json.parse(clash);
        Json.ensureObject(crd, "metadata", "annotations")
                .put("api-approved.kubernetes.io", "unapproved, a test");
        crds.create(crd);
        crds.create("widgets");

        crds.awaitCode("/apis/example.com/v1/widgets", 200);
        assertThat(cluster.get(DEVICES + "v1beta2").toString()).doesNotContain("crontabs");
    }
}
