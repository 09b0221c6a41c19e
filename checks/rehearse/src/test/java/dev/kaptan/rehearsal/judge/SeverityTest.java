package dev.kaptan.rehearsal.judge;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.node.ObjectNode;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Only what this upgrade breaks is a finding. Each rule is tried on both sides of that line. */
class SeverityTest extends WrittenHistory {

    private static final String RBAC = "rbac.authorization.k8s.io/v1";
    private static final ObjectNode CLAIM =
            object("v1", "PersistentVolumeClaim", "data", "spec: {}");

    private void assertHeading(@Nullable String expected) {
        assertThat(headings()).isEqualTo(expected == null ? List.of() : List.of(expected));
    }

    private static ObjectNode database(String image, String mount) {
        return deployment(
                "spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}], containers: [{image: '%s', volumeMounts: [{name: v, %s}], env: [{valueFrom: {secretKeyRef: {name: login, key: password}}}]}]}"
                        .formatted(image, mount));
    }

    @ParameterizedTest
    @CsvSource({"2, restarted Deployment/web?", "0, restarted Deployment/web"})
    void fewerReplicasAreASettingButNoneAreNot(int replicas, String expected) {
        given(workload("Deployment", 3, 3, ""), readyPod("a"));
        write(workload("Deployment", replicas, replicas, ""));
        delete(readyPod("a"));

        assertHeading(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "db:16.3, db:16.4,",
        "db:16.3, host:5000/other/db:17.0-alpine@sha256:1, major-version"
                + " PersistentVolumeClaim/data",
        "db:v2.1, db:v1.9, major-version PersistentVolumeClaim/data",
        "db:0.9, db:1.0,",
        "db:2025.12, db:2026.1,",
        "db:16, other:17,"
    })
    void onlyAnotherMajorVersionOfTheSameImageEndangersData(
            String from, String to, @Nullable String expected) {
        given(CLAIM, database(from, "mountPath: /data"));
        write(database(to, "mountPath: /data"));

        assertHeading(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "mountPath: /data                   | mountPath: /data/                 |",
                "mountPath: /data                   | mountPath: /data, subPath: db     | deleted"
                        + " PersistentVolumeClaim/data",
                "mountPath: /data                   | mountPath: /srv                   | deleted"
                        + " PersistentVolumeClaim/data?",
                "mountPath: /data/db, subPath: db   | mountPath: /data                  |"
            })
    void dataMustStayWhereTheApplicationLooks(String from, String to, @Nullable String expected) {
        given(CLAIM, database("db", from));
        write(database("db", to));

        assertHeading(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "USER, true, new, changed-secret Secret/login",
        "USER, false, new, changed-secret Secret/login?",
        "CHART, false, new, changed-secret Secret/login",
        "CHART, true, '-----BEGIN KEY-----\nbmV3\n-----END KEY-----', changed-secret Secret/login?"
    })
    void aPasswordThatNobodyChoseBreaksADatabase(
            Provenance.Author author, boolean generated, String value, String expected) {
        var old = secret("login", "password: b2xk");
        provenance =
                new Provenance(
                        author,
                        Map.of(ObjectRef.of(old), generated ? Set.of("password") : Set.of()),
                        List.of());
        given(CLAIM, database("db", "mountPath: /data"), old);
        write(
                secret(
                        "login",
                        "password: " + Base64.getEncoder().encodeToString(value.getBytes(UTF_8))));

        assertHeading(expected);
    }

    @Test
    void aPodThatLacksADeletedObjectNamesTheCause() {
        var template = "spec: {containers: [{envFrom: [{configMapRef: {name: settings}}]}]}";
        var settings = object("v1", "ConfigMap", "settings", "data: {}");
        given(deployment(template), readyPod("a"), settings);
        delete(settings);
        replaced = List.of(workload("Deployment", 1, 0, template), waitingPod("a", "not found"));

        assertThat(findings())
                .singleElement()
                .asString()
                .contains(
                        "need ConfigMap/settings, which this upgrade deletes, because it came from"
                                + " app.yaml");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CHART | type: ClusterIP    | type: NodePort     | exposed Service/web",
                "USER  | type: ClusterIP    | type: LoadBalancer | exposed Service/web?",
                "CHART | type: LoadBalancer | type: ClusterIP    |",
                "CHART | type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8] | type:"
                        + " LoadBalancer | exposed Service/web"
            })
    void aWiderExposureCountsUnlessTheUserAskedForIt(
            Provenance.Author author, String from, String to, @Nullable String expected) {
        provenance = Provenance.by(author);
        given(object("v1", "Service", "web", "spec: {%s}".formatted(from)));
        write(object("v1", "Service", "web", "spec: {%s}".formatted(to)));

        assertHeading(expected);
    }

    private static ObjectNode crd(boolean served, String schema) {
        return object(
                "apiextensions.k8s.io/v1",
                ObjectRef.CRD,
                "lamps",
                "spec: {versions: [{name: v1, served: %s, schema: {openAPIV3Schema: {properties: {%s}}}}]}"
                        .formatted(served, schema));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "false | spec: {properties: {a: {enum: [p, q]}}}, status: {}                  |"
                        + " narrowed CustomResourceDefinition/lamps",
                "true  | spec: {properties: {a: {enum: [p, q, r]}, b: {}}}, status: {}        |",
                "true  | spec: {properties: {a: {enum: [p]}}}, status: {}                     |"
                        + " narrowed CustomResourceDefinition/lamps",
                "true  | spec: {properties: {b: {}}}, status: {}                              |"
                        + " narrowed CustomResourceDefinition/lamps",
                "true  | spec: {x-kubernetes-preserve-unknown-fields: true}, status: {}       |",
                "true  | spec: {required: [a], properties: {a: {}}}, status: {}               |"
                        + " narrowed CustomResourceDefinition/lamps?"
            })
    void anApiNarrowsIfClientsOrStoredObjectsLoseSomething(
            boolean served, String schema, @Nullable String expected) {
        given(crd(true, "spec: {properties: {a: {enum: [p, q]}}}, status: {}"));
        write(crd(served, schema));

        assertHeading(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "networking.k8s.io/v1 | Ingress | spec: {defaultBackend: {service: {name: web,"
                        + " port: {number: 80}}}} | no-endpoints Ingress/a",
                "gateway.networking.k8s.io/v1 | HTTPRoute | spec: {rules: [{backendRefs: [{name:"
                        + " web, port: 80}]}]} | no-endpoints HTTPRoute/a",
                "apiregistration.k8s.io/v1 | APIService | spec: {service: {name: web, namespace:"
                        + " default, port: 80}} | no-endpoints APIService/a",
                "networking.k8s.io/v1 | Ingress | spec: {defaultBackend: {service: {name: web,"
                        + " port: {name: http}}}} |",
                "networking.k8s.io/v1 | Ingress | spec: {defaultBackend: {service: {name: never,"
                        + " port: {number: 80}}}} |"
            })
    void aReferenceCountsIfItResolvedBefore(
            String apiVersion, String kind, String fields, @Nullable String expected) {
        given(
                object(apiVersion, kind, "a", fields),
                object("v1", "Service", "web", "spec: {ports: [{name: http, port: 80}]}"));
        write(object("v1", "Service", "web", "spec: {ports: [{name: http, port: 8080}]}"));

        assertHeading(expected);
    }

    private static ObjectNode role(String kind, String resource, String verbs) {
        return object(
                RBAC,
                kind,
                "reader",
                "rules: [{apiGroups: ['*'], resources: [%s], verbs: [%s]}]"
                        .formatted(resource, verbs));
    }

    private static ObjectNode binding(String kind, String role, String account) {
        return object(
                RBAC,
                kind + "Binding",
                "web",
                "roleRef: {kind: %s, name: %s}, subjects: [{kind: ServiceAccount, name: %s, namespace: default}]"
                        .formatted(kind, role, account));
    }

    @ParameterizedTest
    @CsvSource({
        "'get, list, watch', reader, default,",
        "get, reader, default, forbidden ServiceAccount/default?",
        "'get, list', absent, default, forbidden ServiceAccount/default",
        "'get, list', reader, other, forbidden ServiceAccount/default"
    })
    void aNarrowerRoleIsAWarningButALostOneIsNot(
            String verbs, String role, String account, @Nullable String expected) {
        given(
                deployment(""),
                role("Role", "pods", "get, list"),
                binding("Role", "reader", "default"));
        write(role("Role", "pods", verbs), binding("Role", role, account));

        assertHeading(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "lamps, lamps, forbidden CustomResourceDefinition/fans",
        "lamps, 'lamps, fans',",
        "pods, pods,"
    })
    void anOperatorThatListsAllItsKindsMustListANewOne(
            String earlier, String later, @Nullable String expected) {
        given(
                deployment(""),
                crdOf("lamps"),
                role("ClusterRole", earlier, "list"),
                binding("ClusterRole", "reader", "default"));
        write(crdOf("fans"), role("ClusterRole", later, "list"));

        assertHeading(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "CHART, other.example, never-ready Fan/a",
        "USER, other.example, never-ready Fan/a?",
        "CHART, example.com, never-ready Fan/a?"
    })
    void aChartMustNotBeginToNeedAnotherProjectsApi(
            Provenance.Author author, String group, String expected) {
        var fan = object(group + "/v1", "Fan", "a", "spec: {}");
        given(crdOf("lamps"));
        write(fan);
        provenance = Provenance.by(author);
        assumptions = Map.of(ObjectRef.of(fan), List.of("The kind Fan exists."));

        assertHeading(expected);
    }

    private static ObjectNode crdOf(String plural) {
        return object(
                "apiextensions.k8s.io/v1",
                ObjectRef.CRD,
                plural,
                "spec: {group: example.com, names: {plural: %s}}".formatted(plural));
    }

    @ParameterizedTest
    @CsvSource({"1, 1, never-ready Deployment/web?", "0, 1, never-ready Deployment/web", "1, 0,"})
    void aSurgeOntoAClaimOfOneNodeIsAWarningUnlessItIsNew(
            int earlier, int later, @Nullable String expected) {
        var old = database("db:1.0", "mountPath: /data");
        var next = database("db:1.1", "mountPath: /data");
        Json.ensureObject(old, "spec", "strategy", "rollingUpdate").put("maxSurge", earlier);
        Json.ensureObject(next, "spec", "strategy", "rollingUpdate").put("maxSurge", later);
        given(
                object(
                        "v1",
                        "PersistentVolumeClaim",
                        "data",
                        "spec: {accessModes: [ReadWriteOnce]}"),
                old);
        write(next);

        assertHeading(expected);
    }

    @ParameterizedTest
    @CsvSource({"customresourcedefinitions, true", "pods, false"})
    void aCrdThatHelmLeavesOutIsAWarningIfAWorkloadMayWriteIt(String resource, boolean warning) {
        var crd = crd(true, "");
        var old = crd(false, "");

        given(
                deployment(""),
                role("ClusterRole", resource, "patch"),
                binding("ClusterRole", "reader", "default"),
                old);
        installsAfter.put(ObjectRef.of(crd), new Transition.Comparison(old, crd, null));
        crdFolder.add(crd);

        assertHeading("differs CustomResourceDefinition/lamps" + (warning ? "?" : ""));
    }

    @ParameterizedTest
    @CsvSource({"get, forbidden ServiceAccount/default", "'',"})
    void aTokenIsMissedOnlyByAWorkloadWithPermissions(String verbs, @Nullable String expected) {
        given(deployment(""), role("Role", "pods", verbs), binding("Role", "reader", "default"));
        write(object("v1", "ServiceAccount", "default", "automountServiceAccountToken: false"));

        assertHeading(expected);
    }
}
