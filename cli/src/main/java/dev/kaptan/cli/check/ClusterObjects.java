package dev.kaptan.cli.check;

import dev.kaptan.agent.staticpod.MirrorPodSyncer;
import dev.kaptan.cli.permissions.RbacSnapshot;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.List;

/**
 * The objects that the security checks inspect.
 *
 * @param pods without those that only show the control plane, since no agent runs a mirror Pod
 */
public record ClusterObjects(
        RbacSnapshot rbacSnapshot,
        List<Namespace> namespaces,
        List<Pod> pods,
        List<NetworkPolicy> networkPolicies) {

    public static ClusterObjects read(KubernetesClient client) {
        return new ClusterObjects(
                RbacSnapshot.read(client),
                client.namespaces().list().getItems(),
                client.pods().inAnyNamespace().list().getItems().stream()
                        .filter(pod -> !MirrorPodSyncer.isOfProcess(pod))
                        .toList(),
                client.network().v1().networkPolicies().inAnyNamespace().list().getItems());
    }
}
