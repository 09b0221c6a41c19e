package dev.kaptan.agent.testing;

import dev.kaptan.runtime.ContainerResources;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.EnvironmentVariable;
import dev.kaptan.runtime.PodIdentity;
import dev.kaptan.runtime.SecurityContext;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;

import java.util.List;
import java.util.Map;

/** Builds Pods for tests. */
public final class TestPods {
    public static final String NODE = "node-under-test";
    public static final String UID = "11111111-2222-3333-4444-555555555555";

    private TestPods() {}

    public static Container container(String name) {
        return new ContainerBuilder().withName(name).withImage("busybox:1.36").build();
    }

    public static Container sidecar(String name) {
        return new ContainerBuilder(container(name)).withRestartPolicy("Always").build();
    }

    public static Pod pod(String restartPolicy, Container... containers) {
        return new PodBuilder()
                .withNewMetadata()
                .withName("x")
                .withNamespace("ns")
                .withUid(UID)
                .withGeneration(1L)
                .withResourceVersion("1")
                .endMetadata()
                .withNewSpec()
                .withRestartPolicy(restartPolicy)
                .withNodeName("n1")
                .withContainers(containers)
                .endSpec()
                .build();
    }

    public static Pod withInits(Pod pod, Container... inits) {
        return new PodBuilder(pod).editSpec().withInitContainers(inits).endSpec().build();
    }

    public static Pod withPhase(Pod pod, String phase) {
        return new PodBuilder(pod).editOrNewStatus().withPhase(phase).endStatus().build();
    }

    public static Pod deleted(Pod pod, long graceSeconds) {
        return new PodBuilder(pod)
                .editMetadata()
                .withDeletionTimestamp("2026-01-01T00:00:00Z")
                .withDeletionGracePeriodSeconds(graceSeconds)
                .endMetadata()
                .build();
    }

    /** Returns a Pod that is bound to {@link #NODE}. */
    public static Pod bound(String name, String image) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace("default")
                .endMetadata()
                .withNewSpec()
                .withNodeName(NODE)
                .addNewContainer()
                .withName("app")
                .withImage(image)
                .withImagePullPolicy("IfNotPresent")
                .endContainer()
                .endSpec()
                .build();
    }

    public static ContainerSpec runtimeSpec(EnvironmentVariable... env) {
        return new ContainerSpec(
                new PodIdentity("default", "p", "u"),
                "a",
                0,
                "sha256:1",
                "busybox",
                null,
                null,
                List.of(env),
                null,
                List.of(),
                ContainerResources.bestEffort(),
                SecurityContext.plain(),
                false,
                false,
                false,
                null,
                Map.of(),
                null,
                List.of());
    }

    /**
     * Mounts each volume at /NAME in the first container, because the agent ignores unused ones.
     */
    public static Pod mountingAll(Pod pod) {
        var mounts = pod.getSpec().getContainers().getFirst().getVolumeMounts();
        for (var volume : pod.getSpec().getVolumes()) {
            mounts.add(
                    new VolumeMountBuilder()
                            .withName(volume.getName())
                            .withMountPath("/" + volume.getName())
                            .build());
        }
        return pod;
    }
}
