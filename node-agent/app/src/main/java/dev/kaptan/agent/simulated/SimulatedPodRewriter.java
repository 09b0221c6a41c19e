package dev.kaptan.agent.simulated;

import dev.kaptan.client.simulation.SimulatedPodOutcome;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Rewrites a Pod for a simulated node, removing its dependencies on images, the network and the
 * host. Each container's command becomes the name of the desired {@link SimulatedPodOutcome}.
 * References to ConfigMaps, Secrets and claims are kept, so the Pod still waits for missing ones.
 */
public final class SimulatedPodRewriter {

    private static final String ALWAYS = "Always";
    private static final String NEVER_READY = SimulatedPodOutcome.NEVER_READY.text();

    private SimulatedPodRewriter() {}

    /** Returns a rewritten copy of the Pod, which the agent runs in place of the original. */
    public static Pod of(Pod pod) {
        var spec = pod.getSpec();
        var outcome = SimulatedPodOutcome.requestedBy(pod);
        return new PodBuilder(pod)
                .editSpec()
                .withInitContainers(
                        spec.getInitContainers().stream().map(SimulatedPodRewriter::init).toList())
                .withContainers(
                        spec.getContainers().stream().map(each -> with(each, outcome)).toList())
                .withVolumes(spec.getVolumes().stream().map(SimulatedPodRewriter::volume).toList())
                .withSecurityContext(security(spec.getSecurityContext()))
                .withHostUsers(null)
                .endSpec()
                .build();
    }

    private static Container init(Container container) {
        return with(
                container,
                (ALWAYS.equals(container.getRestartPolicy())
                                ? SimulatedPodOutcome.READY
                                : SimulatedPodOutcome.SUCCEEDS)
                        .text());
    }

    private static Container with(Container container, String outcome) {
        return new ContainerBuilder(container)
                .withCommand(outcome)
                .withArgs(List.of())
                .withImagePullPolicy("IfNotPresent")
                .withSecurityContext(null)
                .withVolumeMounts(List.of())
                .withLifecycle(null)
                .withLivenessProbe(null)
                .withStartupProbe(null)
                .withReadinessProbe(outcome.equals(NEVER_READY) ? failing() : null)
                .build();
    }

    /** Returns an exec probe, which always fails in a simulated container. */
    private static Probe failing() {
        return new ProbeBuilder().withNewExec().withCommand(NEVER_READY).endExec().build();
    }

    /** Replaces hostPath, emptyDir, CSI and NFS volumes with a plain emptyDir. */
    private static Volume volume(Volume volume) {
        return volume.getHostPath() == null
                        && volume.getEmptyDir() == null
                        && volume.getCsi() == null
                        && volume.getNfs() == null
                ? volume
                : new VolumeBuilder()
                        .withName(volume.getName())
                        .withNewEmptyDir()
                        .endEmptyDir()
                        .build();
    }

    /**
     * Drops security settings that a simulated node cannot apply. For example, {@code fsGroup}
     * needs permissions that the agent may lack.
     */
    private static @Nullable PodSecurityContext security(@Nullable PodSecurityContext context) {
        return context == null
                ? null
                : new PodSecurityContextBuilder(context)
                        .withFsGroup(null)
                        .withRunAsNonRoot(null)
                        .withSeccompProfile(null)
                        .withAppArmorProfile(null)
                        .build();
    }
}
