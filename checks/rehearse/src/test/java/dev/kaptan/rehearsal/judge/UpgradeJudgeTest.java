package dev.kaptan.rehearsal.judge;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.status.Status;
import dev.kaptan.observation.manifest.Manifest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges written histories, without a cluster. */
class UpgradeJudgeTest {

    private static final String READY = "conditions: [{type: Ready, status: 'True'}]";
    private static final String CONTAINER =
            "containers: [{name: main, ports: [{name: http, protocol: TCP}]}]";

    private List<ObjectNode> before = List.of();
    private final List<Transition.Change> changes = new ArrayList<>();
    private final List<Transition.Rejection> rejections = new ArrayList<>();
    private final Map<ObjectRef, Transition.Comparison> installsBefore = new HashMap<>();
    private final Map<ObjectRef, Transition.Comparison> installsAfter = new HashMap<>();
    private List<ObjectNode> replaced = List.of();
    private boolean hasOperator;

    private static ObjectNode object(String apiVersion, String kind, String name, String fields) {
        var object =
                Yaml.parseObject(
                        ("# YAML\n{apiVersion: %s, kind: %s, %s}"
                                        .formatted(apiVersion, kind, fields))
                                .getBytes(UTF_8));
        Json.ensureObject(object, "metadata")
                .put("name", name)
                .put("namespace", "default")
                .put("uid", kind + name);
        return object;
    }

    private static ObjectNode workload(String kind, int replicas, int ready, String template) {
        return object(
                "apps/v1",
                kind,
                "web",
                "spec: {replicas: %d, template: {%s}}, status: {replicas: %1$d, updatedReplicas: %1$d, readyReplicas: %d}"
                        .formatted(replicas, template, ready));
    }

    private static ObjectNode deployment(String template) {
        return workload("Deployment", 1, 1, template);
    }

    private static ObjectNode pod(String name, String spec, String status) {
        return object(
                "v1",
                "Pod",
                name,
                "metadata: {labels: {app: web}, ownerReferences: [{apiVersion: apps/v1, uid: Deploymentweb, controller: true}]}, spec: {%s}, status: {%s}"
                        .formatted(spec, status));
    }

    private static ObjectNode readyPod(String name) {
        return pod(name, CONTAINER, READY);
    }

    private static ObjectNode waitingPod(String name, String message) {
        return pod(
                name,
                CONTAINER,
                "containerStatuses: [{name: main, state: {waiting: {reason: CreateContainerConfigError, message: '%s'}}}]"
                        .formatted(message));
    }

    private static ObjectNode service(String target) {
        return object(
                "v1",
                "Service",
                "web",
                "spec: {selector: {app: web}, ports: [{port: 80, protocol: TCP, targetPort: %s}]}"
                        .formatted(target));
    }

    private static ObjectNode secret(String name, String data) {
        return object("v1", "Secret", name, "data: {%s}".formatted(data));
    }

    private void given(ObjectNode... objects) {
        before = List.of(objects);
    }

    private void write(ObjectNode... objects) {
        Stream.of(objects)
                .forEach(each -> changes.add(new Transition.Change(ObjectRef.of(each), each)));
    }

    private void delete(ObjectNode object) {
        changes.add(new Transition.Change(ObjectRef.of(object), null));
    }

    private Transition.Side side(
            Collection<ObjectNode> objects, Map<ObjectRef, Transition.Comparison> installs) {
        var manifests =
                objects.stream()
                        .filter(each -> !hasOperator)
                        .collect(
                                Collectors.toMap(
                                        ObjectRef::of, each -> new Manifest("app.yaml", each)));
        return new Transition.Side(manifests, new ClusterState(objects, Map.of()), installs);
    }

    /** Returns each finding as one line. */
    private List<String> findings() {
        var objects = new HashMap<ObjectRef, ObjectNode>();
        before.forEach(each -> objects.put(ObjectRef.of(each), each));
        changes.forEach(each -> objects.compute(each.ref(), (ref, old) -> each.object()));
        var old = side(before, installsBefore);
        var next = side(objects.values(), installsAfter);
        replaced.forEach(each -> objects.put(ObjectRef.of(each), each));
        return UpgradeJudge.judge(
                        new Transition(
                                old.state(),
                                old,
                                changes,
                                new Transition.Attempt(rejections.isEmpty(), rejections),
                                next,
                                new ClusterState(objects.values(), Map.of()),
                                Map.of(),
                                hasOperator))
                .stream()
                .map(each ->
                        "%s %s%s: %s"
                                .formatted(
                                        each.verdict().id(),
                                        each.object(),
                                        each.warning() ? "?" : "",
                                        String.join(" ", each.cause())))
                .toList();
    }

    @Test
    void aRollingUpdateOfTheImageIsSafe() {
        given(service("http"), deployment("spec: {image: one}"), readyPod("a"));
        write(deployment("spec: {image: two}"), readyPod("b"));
        delete(readyPod("a"));

        assertThat(findings()).isEmpty();
    }

    @Test
    void theSameWritesInTheOtherOrderLeaveAGap() {
        given(service("http"), deployment("spec: {image: one}"), readyPod("a"));
        delete(readyPod("a"));
        write(deployment("spec: {image: two}"), readyPod("b"));

        assertThat(findings())
                .singleElement()
                .asString()
                .startsWith("gap Service/web: ")
                .contains("Deployment/web");
    }

    @ParameterizedTest
    @CsvSource({"1, gap Service/web?:", "0, gap Service/web:"})
    void aGapThatTheStrategyHasAlwaysAllowedIsAWarning(int earlier, String heading) {
        var old = deployment("spec: {image: one}");
        var next = deployment("spec: {image: two}");
        Json.ensureObject(old, "spec", "strategy", "rollingUpdate").put("maxUnavailable", earlier);
        Json.ensureObject(next, "spec", "strategy", "rollingUpdate").put("maxUnavailable", 1);
        given(service("http"), old, readyPod("a"));
        delete(readyPod("a"));
        write(next, readyPod("b"));

        assertThat(findings()).singleElement().asString().startsWith(heading);
    }

    @Test
    void aReadyPodWithoutTheNamedPortIsNoEndpoint() {
        given(service("http"), deployment(""), readyPod("a"));
        write(service("web"));

        assertThat(findings())
                .singleElement()
                .asString()
                .startsWith("no-endpoints Service/web: ")
                .contains("no Pod has a port named \"web\"");
    }

    @Test
    void aServiceThatNeverHadEndpointsHasNotGotWorse() {
        given(service("other"), deployment(""), readyPod("a"));
        write(service("web"));

        assertThat(findings()).isEmpty();
    }

    @Test
    void aRejectedStatefulSetNamesOnlyTheImmutableFieldThatChanged() {
        var old =
                object(
                        "apps/v1",
                        "StatefulSet",
                        "db",
                        "spec: {replicas: 0, serviceName: one, template: {spec: {image: one}}}");
        var message =
                "Forbidden: updates to statefulset spec for fields other than 'replicas' are"
                        + " forbidden";
        given(old);
        write(
                object(
                        "apps/v1",
                        "StatefulSet",
                        "db",
                        "spec: {replicas: 0, serviceName: two, template: {spec: {image: two}}}"));
        rejections.add(
                new Transition.Rejection(
                        ObjectRef.of(old),
                        message,
                        List.of(new Status.Cause("FieldValueForbidden", message, "spec"))));

        assertThat(findings())
                .singleElement()
                .asString()
                .startsWith("rejected StatefulSet/db: ")
                .contains("spec.serviceName changes from \"one\" to \"two\"")
                .doesNotContain("image");
    }

    @ParameterizedTest
    @CsvSource({"secret a not found, 0", "secret b not found, 1"})
    void aWorkloadThatWasNeverReadyCountsOnlyWithANewCause(String cause, int count) {
        given(workload("Deployment", 1, 0, ""), waitingPod("a", "secret a not found"));
        write(waitingPod("b", cause));

        assertThat(findings()).hasSize(count);
    }

    @Test
    void aPodThatCannotStartAgainIsFound() {
        given(deployment(""), readyPod("a"));
        replaced = List.of(workload("Deployment", 1, 0, ""), waitingPod("a", "no key password"));

        assertThat(findings())
                .singleElement()
                .asString()
                .startsWith("never-ready Deployment/web: ")
                .contains("cannot start again", "no key password");
    }

    @Test
    void whatDependsOnTheImagesUserIsAWarningUnlessTheUserIsSet() {
        given(deployment("spec: {containers: [{name: a}, {name: b}]}"));
        write(
                deployment(
                        "spec: {securityContext: {runAsNonRoot: true}, containers: [{name: a},"
                                + " {name: b, securityContext: {runAsUser: 1}}]}"));

        assertThat(findings())
                .singleElement()
                .asString()
                .startsWith("never-ready Deployment/web?: Container a has runAsNonRoot");
    }

    @ParameterizedTest
    @CsvSource({
        "labels, one, true",
        "labels, two, true",
        "annotations, one, true",
        "annotations, two, false"
    })
    void onlyChangedDataJustifiesARestartByAnAnnotation(
            String field, String data, boolean reported) {
        var template =
                "metadata: {%s: {sum: %s}}, spec: {containers: [{envFrom: [{configMapRef: {name:"
                        + " settings}}]}]}";
        given(
                deployment(template.formatted(field, "a")),
                readyPod("a"),
                object("v1", "ConfigMap", "settings", "data: {key: one}"));
        write(
                deployment(template.formatted(field, "b")),
                readyPod("b"),
                object("v1", "ConfigMap", "settings", "data: {key: " + data + "}"));
        delete(readyPod("a"));

        assertThat(findings())
                .hasSize(reported ? 1 : 0)
                .allMatch(each -> each.startsWith("restarted Deployment/web"));
    }

    @Test
    void replicasThatFallAreFoundAlthoughTheyRecover() {
        given(workload("Deployment", 2, 2, ""), readyPod("a"), readyPod("b"));
        write(deployment(""));
        delete(readyPod("b"));
        write(workload("Deployment", 2, 2, ""), readyPod("c"));

        assertThat(findings())
                .containsExactly("restarted Deployment/web: Its replicas fall from 2 to 1.");
    }

    @Test
    void anOperatorIsBlamedForEveryRestartAndDeletion() {
        hasOperator = true;
        var settings = object("v1", "ConfigMap", "settings", "data: {}");
        given(deployment("spec: {image: one}"), readyPod("a"), settings);
        write(deployment("spec: {image: two}"), readyPod("b"));
        delete(readyPod("a"));
        delete(settings);

        assertThat(findings())
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("deleted ConfigMap/settings"),
                        second ->
                                assertThat(second)
                                        .startsWith("restarted Deployment/web")
                                        .contains("spec.template.spec.image"));
    }

    @Test
    void aClaimIsLostIfItIsCreatedAgainOrNoLongerUsed() {
        var claim = object("v1", "PersistentVolumeClaim", "data", "spec: {}");
        var recreated = claim.deepCopy();
        Json.ensureObject(recreated, "metadata").put("uid", "other");
        given(
                claim,
                deployment(
                        "spec: {containers: [{volumeMounts: [{name: v}]}], volumes: [{name: v,"
                                + " persistentVolumeClaim: {claimName: data}}]}"));

        write(deployment("spec: {}"));
        assertThat(findings())
                .singleElement()
                .asString()
                .startsWith("deleted PersistentVolumeClaim/data: No workload uses");
        write(recreated);
        assertThat(findings())
                .singleElement()
                .asString()
                .startsWith("deleted PersistentVolumeClaim/data: It is deleted and created again");
    }

    @Test
    void aSecretCountsIfAValueChangesOrIsLost() {
        given(
                secret("changed", "password: b25l, user: dXNlcg=="),
                secret("renamed", "password: dHdv"),
                secret("lost", "token: c2l4"));
        write(
                secret("changed", "password: bmV3, user: dXNlcg=="),
                secret("other", "password: dHdv"));
        delete(secret("renamed", ""));
        delete(secret("lost", ""));

        assertThat(findings())
                .containsExactly(
                        "deleted Secret/lost: It is deleted, and no other Secret has the value of"
                                + " token.",
                        "changed-secret Secret/changed: The value of password changes.");
    }

    @Test
    void onlyNewDifferencesFromAnInstallCount() {
        var live = secret("login", "injected: YQ==, removed: Yg==");
        given(live);
        installsBefore.put(
                ObjectRef.of(live),
                new Transition.Comparison(live, secret("login", "removed: Yg==")));
        installsAfter.put(ObjectRef.of(live), new Transition.Comparison(live, secret("login", "")));

        assertThat(findings())
                .containsExactly(
                        "differs Secret/login: data.removed: the upgrade leaves a value, and a new"
                                + " install gives nothing");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "patch: Invalid value: \"{\\\"pin\\\":123}\": not a string",
                "pin: not a string, got &value{Value:123}"
            })
    void aRejectedSecretIsNotQuoted(String message) {
        rejections.add(
                new Transition.Rejection(ObjectRef.of(secret("login", "")), message, List.of()));

        assertThat(findings())
                .singleElement()
                .asString()
                .contains("not a string")
                .doesNotContain("123");
    }

    @Test
    void secretValuesAreRedactedInEveryEncoding() {
        var secrets = new SecretValues();
        secrets.add(
                object(
                        "v1",
                        "Secret",
                        "postgres",
                        "data: {a: aHVudGVyMg==}, stringData: {b: 'say \"<hi>\"', user:"
                                + " postgres}"));

        assertThat(secrets.redact("postgres://u:hunter2@db aHVudGVyMg== say \\\"<hi>\\\""))
                .isEqualTo("postgres://u:(redacted)@db (redacted) (redacted)");
    }

    @Test
    void aSecretValueIsRedactedWithinAWordAndWhereAnExcerptCutsIt() {
        var secrets = new SecretValues();
        secrets.add(object("v1", "Secret", "db", "stringData: {a: correct-horse}"));

        assertThat(secrets.redact("mysql -pcorrect-horse ...t-horse and correct-h... or so..."))
                .isEqualTo("mysql -p(redacted) ...(redacted) and (redacted)... or so...");
    }
}
