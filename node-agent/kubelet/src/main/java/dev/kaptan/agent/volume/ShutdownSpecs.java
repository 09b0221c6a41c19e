package dev.kaptan.agent.volume;

import dev.kaptan.agent.spec.ContainerLabels;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.PodIdentity;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The part of each Pod's spec that says how to stop it: its grace period, its priority, its preStop
 * hooks and its sidecars. It is in the Pod's directory, so that a node can be stopped without its
 * agent and without the API server.
 */
public record ShutdownSpecs(PodDirectories directories) {

    private Path file(String uid) {
        return directories.of(uid).resolve("shutdown-spec");
    }

    /**
     * @param hostIp the address that the hooks of a Pod on the host network connect to
     */
    void write(Pod pod, @Nullable String hostIp) throws IOException {
        var spec = new PodSpec();
        spec.setTerminationGracePeriodSeconds(pod.getSpec().getTerminationGracePeriodSeconds());
        spec.setPriority(pod.getSpec().getPriority());
        spec.setHostNetwork(pod.getSpec().getHostNetwork());
        spec.setInitContainers(reduced(pod.getSpec().getInitContainers()));
        spec.setContainers(reduced(pod.getSpec().getContainers()));
        var text = ModelSerialization.SHARED.asJson(pod(PodAccessors.identity(pod), spec, hostIp));
        Files.writeString(file(PodAccessors.uid(pod)), text);
    }

    private static List<io.fabric8.kubernetes.api.model.Container> reduced(
            List<io.fabric8.kubernetes.api.model.Container> containers) {
        return containers.stream()
                .map(each -> {
                    var reduced = new io.fabric8.kubernetes.api.model.Container();
                    reduced.setName(each.getName());
                    reduced.setRestartPolicy(each.getRestartPolicy());
                    reduced.setLifecycle(each.getLifecycle());
                    reduced.setPorts(each.getPorts());
                    return reduced;
                })
                .toList();
    }

    /** Returns a container's Pod. Without a readable file, it has only its grace period. */
    public Pod read(Container container) {
        try {
            var text = Files.readString(file(container.pod().uid()));
            return text.isEmpty()
                    ? fromLabels(container)
                    : ModelSerialization.SHARED.unmarshal(text, Pod.class);
        } catch (IOException | RuntimeException unreadable) {
            return fromLabels(container);
        }
    }

    private static Pod fromLabels(Container container) {
        var seconds = container.labels().get(ContainerLabels.GRACE_SECONDS);
        var spec = new PodSpec();
        spec.setTerminationGracePeriodSeconds(seconds == null ? null : Long.valueOf(seconds));
        return pod(container.pod(), spec, null);
    }

    private static Pod pod(PodIdentity identity, PodSpec spec, @Nullable String hostIp) {
        var metadata = new ObjectMeta();
        metadata.setNamespace(identity.namespace());
        metadata.setName(identity.name());
        metadata.setUid(identity.uid());
        var status = new PodStatus();
        status.setHostIP(hostIp);
        return new Pod("v1", "Pod", metadata, spec, status);
    }
}
