package dev.kaptan.rehearsal.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.Status;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

class UpgradeJudgeTest extends WrittenHistory {

    @Test
    void aRollingUpdateOfTheImageIsSafe() {
        given(service("http"), deployment("spec: {image: one}"), readyPod("a"));
        write(deployment("spec: {image: two}"), readyPod("b"));
        delete(readyPod("a"));

        assertThat(findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"app-1.10, gap Service/web?", "other-1.9, gap Service/web"})
    void aSelectorWithTheVersionLeavesAGapInEveryUpdate(String label, String heading) {
        var services = List.of(service("http"), service("http"));
        var pods = List.of(readyPod("a"), readyPod("b"));
        for (int i = 0; i < 2; i++) {
            Json.ensureObject(services.get(i), "spec", "selector")
                    .put("chart", i == 0 ? "app-1.9" : label);
            Json.ensureObject(pods.get(i), "metadata", "labels")
                    .put("chart", i == 0 ? "app-1.9" : label);
        }
        given(services.getFirst(), pods.getFirst());
        write(services.getLast(), pods.getLast());

        assertThat(headings()).containsExactly(heading);
    }

    @Test
    void theSameWritesInTheOtherOrderLeaveAGap() {
        given(service("http"), deployment("spec: {image: one}"), readyPod("a"));
        delete(readyPod("a"));
        write(deployment("spec: {image: two}"), readyPod("b"));

        assertThat(findings())
                .singleElement()
                .asString()
                .startsWith("gap Service/web?: ")
                .contains("Deployment/web");
    }

    @ParameterizedTest
    @CsvSource({"1, gap Service/web?:", "0, gap Service/web:"})
    void aGapThatTheStrategyHasAlwaysAllowedIsAWarning(int earlier, String heading) {
        var old = workload("Deployment", 2, 2, "spec: {image: one}");
        var next = workload("Deployment", 2, 2, "spec: {image: two}");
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

    private static ObjectNode listening(int port) {
        return pod(
                "a",
                "containers: [{name: main, ports: [{containerPort: %d, protocol: TCP}]}]"
                        .formatted(port),
                READY);
    }

    @ParameterizedTest
    @CsvSource({
        "8080, 9090, 8080, true",
        "8080, 8080, 9090, true",
        "8080, 8080, 8080, false",
        "1, 2, 8080, false"
    })
    void aNumericTargetThatThePodsNoLongerDeclareHasNoEndpoints(
            int before, int after, String target, boolean found) {
        given(service("8080"), deployment(""), listening(before));
        write(listening(after), service(target));

        assertThat(findings())
                .hasSize(found ? 1 : 0)
                .allSatisfy(each ->
                        assertThat(each)
                                .startsWith("no-endpoints Service/web: ")
                                .contains("leads to " + target));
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
                .allMatch(each -> each.startsWith("restarted Deployment/web?"));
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
                        "changed-secret Secret/changed?: The value of password changes.");
    }

    @Test
    void onlyNewDifferencesFromAnInstallCount() {
        var live = secret("login", "injected: YQ==, removed: Yg==");
        given(live);
        installsBefore.put(
                ObjectRef.of(live),
                new Transition.Comparison(live, secret("login", "removed: Yg=="), null));
        installsAfter.put(
                ObjectRef.of(live), new Transition.Comparison(live, secret("login", ""), null));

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
    void aSecretValueIsRedactedWithinAWord() {
        var secrets = new SecretValues();
        secrets.add(object("v1", "Secret", "db", "stringData: {a: correct-horse}"));

        assertThat(secrets.redact("mysql -pcorrect-horse")).isEqualTo("mysql -p(redacted)");
    }
}
