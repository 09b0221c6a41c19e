package dev.kaptan.scheduler.reader;

import dev.kaptan.client.device.PodResourceClaimEntry;
import dev.kaptan.client.placement.DeclaredFeatures;
import dev.kaptan.client.resource.PodRequests;
import dev.kaptan.client.volume.PodVolumeClaims;
import dev.kaptan.helpers.collection.LossyInterner;
import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.helpers.selector.Toleration;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.HostPort;
import dev.kaptan.scheduler.model.PodId;
import dev.kaptan.scheduler.model.PodResourceDemand;
import dev.kaptan.scheduler.model.PodSchedulingState;
import dev.kaptan.scheduler.model.SchedulingConstraints;
import dev.kaptan.scheduler.model.VolumeClaimReference;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSchedulingGate;
import io.fabric8.kubernetes.api.model.PodSpec;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Converts an API Pod to the scheduler's model. */
public final class PodReader {

    private PodReader() {}

    /**
     * Converts a Pod.
     *
     * @throws IllegalArgumentException if a field is invalid; the message names the field and value
     */
    public static CachedPod read(Pod pod) {
        var meta = pod.getMetadata();
        PodSpec spec = pod.getSpec();
        return new CachedPod(
                new PodId(meta.getNamespace(), meta.getName(), meta.getUid()),
                shared(meta.getLabels() == null ? Map.of() : Map.copyOf(meta.getLabels())),
                controllerOf(pod),
                Objects.requireNonNullElse(spec.getPriority(), 0),
                !"Never".equals(spec.getPreemptionPolicy()),
                Objects.requireNonNullElse(spec.getSchedulerName(), "default-scheduler"),
                shared(demand(ResizeRequestsCalculator.of(pod))),
                shared(rules(pod)),
                stage(pod));
    }

    /** The Pods of a workload have equal parts, and the cache keeps them for each Pod. */
    private static <T> T shared(T part) {
        return LossyInterner.SHARED.intern(part);
    }

    private static @Nullable String controllerOf(Pod pod) {
        return pod.getMetadata().getOwnerReferences().stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .map(OwnerReference::getUid)
                .findFirst()
                .orElse(null);
    }

    private static PodResourceDemand demand(PodSpec spec) {
        ComputeResourceAmounts assumed = PodRequests.nonZero(spec);
        return new PodResourceDemand(
                PodRequests.effective(spec),
                assumed.cpuMillis(),
                assumed.memoryBytes(),
                hostPorts(spec),
                spec.getContainers().stream().map(Container::getImage).distinct().toList());
    }

    private static List<HostPort> hostPorts(PodSpec spec) {
        var sidecars =
                spec.getInitContainers().stream()
                        .filter(init -> "Always".equals(init.getRestartPolicy()));
        return Stream.concat(spec.getContainers().stream(), sidecars)
                .flatMap(container -> container.getPorts().stream())
                .filter(port -> port.getHostPort() != null && port.getHostPort() > 0)
                .map(PodReader::hostPort)
                .toList();
    }

    private static HostPort hostPort(ContainerPort port) {
        return new HostPort(
                Objects.requireNonNullElse(port.getProtocol(), ""),
                Objects.requireNonNullElse(port.getHostIP(), ""),
                port.getHostPort());
    }

    private static SchedulingConstraints rules(Pod pod) {
        PodSpec spec = pod.getSpec();
        var affinity = spec.getAffinity() == null ? null : spec.getAffinity().getNodeAffinity();
        return new SchedulingConstraints(
                spec.getNodeSelector() == null ? Map.of() : spec.getNodeSelector(),
                NodeAffinityReader.required(affinity),
                NodeAffinityReader.preferred(affinity),
                spec.getTolerations().stream().map(PodReader::toleration).toList(),
                PodAffinityReader.read(pod),
                claims(pod),
                PodResourceClaimEntry.of(pod),
                DeclaredFeatures.requiredBy(spec));
    }

    private static List<VolumeClaimReference> claims(Pod pod) {
        var claims = new ArrayList<VolumeClaimReference>();
        for (var volume : pod.getSpec().getVolumes()) {
            String name = PodVolumeClaims.name(pod, volume);
            if (name != null) {
                claims.add(new VolumeClaimReference(name, volume.getEphemeral() != null));
            }
        }
        return claims.stream().distinct().toList();
    }

    private static Toleration toleration(io.fabric8.kubernetes.api.model.Toleration stated) {
        return Toleration.of(
                stated.getKey(), stated.getOperator(), stated.getValue(), stated.getEffect());
    }

    private static PodSchedulingState stage(Pod pod) {
        String nodeName = pod.getSpec().getNodeName();
        return new PodSchedulingState(
                nodeName == null || nodeName.isEmpty() ? null : nodeName,
                pod.getMetadata().getDeletionTimestamp() != null,
                finished(pod),
                gates(pod),
                unschedulableMessage(pod),
                generation(pod));
    }

    /**
     * Returns the Pod's scheduling gates, plus one gate for each ResourceClaim that has not been
     * generated from its template yet.
     */
    private static List<String> gates(Pod pod) {
        var gates = new ArrayList<String>();
        pod.getSpec().getSchedulingGates().stream()
                .map(PodSchedulingGate::getName)
                .forEach(gates::add);
        PodResourceClaimEntry.of(pod).stream()
                .filter(entry -> entry.claim() == null)
                .forEach(entry -> gates.add("ResourceClaim " + entry.name()));
        return gates;
    }

    private static boolean finished(Pod pod) {
        String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        return "Succeeded".equals(phase) || "Failed".equals(phase);
    }

    private static long generation(Pod pod) {
        return Objects.requireNonNullElse(pod.getMetadata().getGeneration(), 0L);
    }

    /** Returns "" for a condition of an earlier generation, so that it is written again. */
    private static @Nullable String unschedulableMessage(Pod pod) {
        if (pod.getStatus() == null) {
            return null;
        }
        return pod.getStatus().getConditions().stream()
                .filter(condition -> "PodScheduled".equals(condition.getType()))
                .filter(condition -> "False".equals(condition.getStatus()))
                .map(condition ->
                        Objects.equals(
                                        condition.getObservedGeneration(),
                                        pod.getMetadata().getGeneration())
                                ? Objects.requireNonNullElse(condition.getMessage(), "")
                                : "")
                .findFirst()
                .orElse(null);
    }
}
