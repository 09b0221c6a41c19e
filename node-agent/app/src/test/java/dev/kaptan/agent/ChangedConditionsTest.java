package dev.kaptan.agent;

import static dev.kaptan.agent.testing.TestPods.bound;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.plan.RestartBackoff;
import dev.kaptan.agent.testing.AgentUnderTest;
import dev.kaptan.agent.testing.TestPki;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceFieldSelector;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tests that the agent follows the conditions of now: a backoff ends as soon as its cause may be
 * gone, and defaults are those of the Node.
 */
@ResourceLock(AgentUnderTest.NODE)
class ChangedConditionsTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Duration BEFORE_THE_BACKOFF_ENDS =
            RestartBackoff.INITIAL_DELAY.minusSeconds(2);
    private static final String IMAGE = "busybox:1.36";

    private static final Map<String, String> VARIABLES = new ConcurrentHashMap<>();

    @TempDir static Path directory;
    private static TestApiServer api;
    private static InMemoryContainerRuntime runtime;
    private static AgentUnderTest agent;

    @BeforeAll
    static void startAgent() throws Exception {
        api = new TestApiServer();
        runtime =
                new InMemoryContainerRuntime(Clock.systemUTC(), ChangedConditionsTest::behavior)
                        .withImage(IMAGE)
                        .withFailingPull("built:1", "no such host")
                        .withFailingPull("registry.example/private:1", "denied");
        agent =
                AgentUnderTest.start(
                        api, directory.resolve("data"), new TestPki(directory), runtime);
        AgentUnderTest.assignPodCidr(api);
    }

    private static SimulatedBehavior behavior(ContainerSpec spec) {
        spec.env().forEach(variable -> VARIABLES.put(variable.name(), variable.value()));
        return spec.resources().memoryLimitBytes() == 30 << 20
                ? SimulatedBehavior.runsOutOfMemory(Duration.ZERO)
                : SimulatedBehavior.runsForever();
    }

    @AfterAll
    static void stopAgent() {
        agent.close();
        api.close();
    }

    private static void awaitState(String pod, String part, Duration timeout) {
        Polling.await(timeout)
                .until(() ->
                        api.pod(pod).getStatus().getContainerStatuses().stream()
                                .anyMatch(status ->
                                        Serialization.asJson(status.getState()).contains(part)));
    }

    /** Saves the ten seconds until the agent would check by itself. */
    private static void causeSync(String pod) {
        api.merge(api.pods(pod), "{\"metadata\": {\"labels\": {\"sync\": \"now\"}}}");
    }

    @Test
    void aResizeEndsACrashLoop() {
        var pod = bound("small", IMAGE);
        pod.getSpec()
                .getContainers()
                .getFirst()
                .setResources(
                        new ResourceRequirementsBuilder()
                                .addToLimits("memory", new Quantity("30Mi"))
                                .build());
        api.create(pod);
        awaitState("small", "CrashLoopBackOff", SOON);

        api.merge(
                api.pods("small").subresource("resize"),
                """
                {"spec": {"containers": [{"name": "app", "resources": {"limits": {"memory": "120Mi"}}}]}}
                """);

        awaitState("small", "running", BEFORE_THE_BACKOFF_ENDS);
    }

    /** The allocatable memory excludes what is reserved for Kaptan, unlike the host's. */
    @Test
    void withoutALimitTheDownwardApiReportsWhatTheNodeCanAllocate() {
        var pod = bound("unlimited", IMAGE);
        var limit = new ResourceFieldSelector(null, null, "limits.memory");
        pod.getSpec()
                .getContainers()
                .getFirst()
                .getEnv()
                .add(
                        new EnvVarBuilder()
                                .withName("LIMIT")
                                .withNewValueFrom()
                                .withResourceFieldRef(limit)
                                .endValueFrom()
                                .build());
        api.create(pod);
        awaitState("unlimited", "running", SOON);

        var allocatable = AgentUnderTest.node(api).getStatus().getAllocatable().get("memory");
        assertThat(new BigDecimal(VARIABLES.get("LIMIT")))
                .isEqualByComparingTo(allocatable.getNumericalAmount());
    }

    /** Creates a Pod whose container and spec have the given further fields, as JSON. */
    private static Pod create(String name, String container, String spec) {
        var json =
                """
                {"metadata": {"namespace": "default", "name": "%s"}, "spec": {"nodeName": "%s",
                 "containers": [{"name": "c", "image": "%s", %s}], %s "automountServiceAccountToken": false}}\
                """;
        return api.create(
                Serialization.unmarshal(
                        json.formatted(name, AgentUnderTest.NODE, IMAGE, container, spec),
                        Pod.class));
    }

    @Test
    void aNewAnnotationIsTriedAtOnceAfterAConfigError() {
        create(
                "expanding",
                """
                "env": [{"name": "A", "valueFrom": {"fieldRef": {"fieldPath": "metadata.annotations['a']"}}}],
                "volumeMounts": [{"name": "v", "mountPath": "/v", "subPathExpr": "$(A)"}]\
                """,
                "\"volumes\": [{\"name\": \"v\", \"emptyDir\": {}}],");
        awaitState("expanding", "missing value for A", SOON);

        api.merge(api.pods("expanding"), "{\"metadata\": {\"annotations\": {\"a\": \"/a\"}}}");

        awaitState("expanding", "absolute", BEFORE_THE_BACKOFF_ENDS);
    }

    @Test
    void anAnnotationReachesItsFile() {
        var pod =
                create(
                        "annotated",
                        "\"volumeMounts\": [{\"name\": \"v\", \"mountPath\": \"/v\"}]",
                        """
                        "volumes": [{"name": "v", "downwardAPI": {"items": [{"path": "a", "fieldRef": {"fieldPath": "metadata.annotations['a']"}}]}}],\
                        """);
        awaitState("annotated", "running", SOON);

        api.merge(api.pods("annotated"), "{\"metadata\": {\"annotations\": {\"a\": \"b\"}}}");

        var file =
                directory.resolve(
                        "data/pods/%s/volumes/kubernetes.io~downward-api/v/a"
                                .formatted(pod.getMetadata().getUid()));
        Polling.await(SOON).ignoreExceptions().until(() -> Files.readString(file).equals("b"));
    }

    @Test
    void aNewConfigMapEndsAConfigError() {
        create("configured", "\"envFrom\": [{\"configMapRef\": {\"name\": \"late\"}}]", "");
        awaitState("configured", "CreateContainerConfigError", SOON);

        api.create(
                new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("late")
                        .endMetadata()
                        .build());

        awaitState("configured", "running", BEFORE_THE_BACKOFF_ENDS);
    }

    @Test
    void theRemovalOfAnotherPodEndsADeferredResize() {
        var cpu = "\"resources\": {\"requests\": {\"cpu\": \"%s\"}}";
        create("large", cpu.formatted("2"), "");
        create("growing", cpu.formatted("100m"), "");
        awaitState("large", "running", SOON);
        awaitState("growing", "running", SOON);
        api.pods("growing")
                .subresource("resize")
                .patch(
                        PatchContext.of(PatchType.STRATEGIC_MERGE),
                        "{\"spec\": {\"containers\": [{\"name\": \"c\", %s}]}}"
                                .formatted(cpu.formatted("2500m")));
        Callable<String> status = () -> Serialization.asJson(api.pod("growing").getStatus());
        Polling.await(SOON).until(status, text -> text.contains("Deferred"));

        api.pods("large").delete();

        Polling.await(BEFORE_THE_BACKOFF_ENDS)
                .until(status, text -> text.contains("2500m") && !text.contains("Deferred"));
    }

    @Test
    void aLoadedImageEndsAPullBackoff() {
        api.create(bound("early", "built:1"));
        awaitState("early", "ImagePull", SOON);

        runtime.withImage("built:1");
        causeSync("early");

        awaitState("early", "running", BEFORE_THE_BACKOFF_ENDS);
    }

    @Test
    void aNewPullSecretEndsAPullBackoff() {
        var pod = bound("denied", "registry.example/private:1");
        pod.getSpec().getImagePullSecrets().add(new LocalObjectReference("login"));
        api.create(pod);
        awaitState("denied", "denied", SOON);

        runtime.withFailingPull("registry.example/private:1", "second attempt");
        api.create(
                """
                apiVersion: v1
                kind: Secret
                metadata: {name: login}
                type: kubernetes.io/dockerconfigjson
                stringData:
                  .dockerconfigjson: '{"auths": {"registry.example": {"username": "u", "password": "p"}}}'
                """);
        causeSync("denied");

        awaitState("denied", "second attempt", BEFORE_THE_BACKOFF_ENDS);
    }
}
