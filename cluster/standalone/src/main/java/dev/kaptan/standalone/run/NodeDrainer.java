package dev.kaptan.standalone.run;

import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.service.ProgressDeadline;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Cordons nodes and evicts their Pods, respecting PodDisruptionBudgets. DaemonSet Pods and static
 * Pods are skipped, as with {@code kubectl drain --ignore-daemonsets --delete-emptydir-data}.
 *
 * @param timeout how long to wait for the next Pod to be removed, in addition to the Pods'
 *     termination grace period
 * @param progress receives messages for the user
 * @param dataOnDisk returns a message if the nodes have data that the API may not show
 */
public record NodeDrainer(
        KubernetesClient client,
        Duration timeout,
        Consumer<String> progress,
        Supplier<Optional<String>> dataOnDisk) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final String MIRROR_POD = "kubernetes.io/config.mirror";

    /**
     * Drains the nodes. On failure, uncordons those that it cordoned.
     *
     * @return why the drain failed; empty on success
     */
    public Optional<String> drain(List<String> nodes) throws InterruptedException {
        var cordoned = new ArrayList<String>();
        Optional<String> failure;
        try {
            failure = findBlocker(nodes);
            if (failure.isEmpty()) {
                nodes.stream().filter(node -> setUnschedulable(node, true)).forEach(cordoned::add);
                failure = evictAll(nodes).or(() -> findBlocker(nodes));
            }
        } catch (KubernetesClientException e) {
            failure = Optional.of(FailureMessage.of(e));
        }
        if (failure.isPresent()) {
            cordoned.forEach(this::uncordon);
        }
        return failure;
    }

    private void uncordon(String node) {
        try {
            setUnschedulable(node, false);
        } catch (KubernetesClientException e) {
            progress.accept("%s remains cordoned: %s".formatted(node, FailureMessage.of(e)));
        }
    }

    /** Cordons or uncordons a Node. Returns false if it is missing or already in that state. */
    private boolean setUnschedulable(String name, boolean unschedulable) {
        var resource = client.nodes().withName(name);
        var node = resource.get();
        if (node == null
                || Boolean.TRUE.equals(node.getSpec().getUnschedulable()) == unschedulable) {
            return false;
        }
        resource.patch(
                PatchContext.of(PatchType.JSON_MERGE),
                "{\"spec\":{\"unschedulable\":%s}}".formatted(unschedulable));
        return true;
    }

    /** Returns a message if removing the nodes would lose a Pod or data. */
    private Optional<String> findBlocker(List<String> nodes) {
        var volumes =
                client.persistentVolumes().list().getItems().stream()
                        .filter(volume -> isOnlyOn(volume, nodes))
                        .map(volume ->
                                "the data of PersistentVolume %s would be lost; delete its claim first"
                                        .formatted(volume.getMetadata().getName()));
        var pods =
                podsToEvict(nodes).stream()
                        .filter(pod ->
                                controllerKind(pod).isEmpty()
                                        && pod.getMetadata().getDeletionTimestamp() == null)
                        .map(pod ->
                                "no controller would re-create Pod %s; delete it first"
                                        .formatted(name(pod)));
        return Stream.concat(volumes, pods).findFirst().or(dataOnDisk);
    }

    private static boolean isOnlyOn(PersistentVolume volume, List<String> nodes) {
        return Stream.ofNullable(volume.getSpec().getNodeAffinity())
                .flatMap(affinity -> Stream.ofNullable(affinity.getRequired()))
                .flatMap(selector -> selector.getNodeSelectorTerms().stream())
                .flatMap(term ->
                        Stream.concat(
                                term.getMatchExpressions().stream(),
                                term.getMatchFields().stream()))
                .anyMatch(match ->
                        match.getOperator().equals("In") && nodes.containsAll(match.getValues()));
    }

    private Optional<String> evictAll(List<String> nodes) throws InterruptedException {
        var deadline = new ProgressDeadline(System::nanoTime);
        int fewest = Integer.MAX_VALUE;
        for (var pods = podsToEvict(nodes); !pods.isEmpty(); pods = podsToEvict(nodes)) {
            if (fewest == Integer.MAX_VALUE) {
                progress.accept("Draining %s: %d Pods".formatted(describe(nodes), pods.size()));
            }
            fewest = Math.min(fewest, pods.size());
            var rejections = pods.stream().map(this::evict).flatMap(Optional::stream).toList();
            if (deadline.isExceeded(fewest, timeout.plusSeconds(longestGracePeriod(pods)))) {
                return Optional.of(
                        rejections.isEmpty()
                                ? "Pod %s did not terminate".formatted(name(pods.getFirst()))
                                : rejections.getFirst());
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return Optional.empty();
    }

    private static long longestGracePeriod(List<Pod> pods) {
        return pods.stream()
                .map(pod -> pod.getMetadata().getDeletionGracePeriodSeconds())
                .filter(Objects::nonNull)
                .mapToLong(seconds -> Math.min(seconds, Duration.ofHours(1).toSeconds()))
                .max()
                .orElse(0);
    }

    /** Evicts a Pod, and returns the reason if the eviction was rejected. */
    private Optional<String> evict(Pod pod) {
        boolean accepted =
                pod.getMetadata().getDeletionTimestamp() != null
                        || controllerKind(pod)
                                .isEmpty() // created during the drain; reported afterwards
                        || client.pods()
                                .inNamespace(pod.getMetadata().getNamespace())
                                .withName(pod.getMetadata().getName())
                                .evict();
        return accepted
                ? Optional.empty()
                : Optional.of(
                        "a PodDisruptionBudget does not allow the eviction of Pod " + name(pod));
    }

    /** Names consecutive nodes for the user. */
    public static String describe(List<String> nodes) {
        return nodes.size() > 5
                ? nodes.getFirst() + " to " + nodes.getLast()
                : String.join(", ", nodes);
    }

    /** Returns the Pods that are bound to any of the nodes. */
    public static List<Pod> podsOn(KubernetesClient client, List<String> nodes) {
        var names = new HashSet<>(nodes);
        return client.pods().inAnyNamespace().list().getItems().stream()
                .filter(pod -> names.contains(pod.getSpec().getNodeName()))
                .toList();
    }

    private List<Pod> podsToEvict(List<String> nodes) {
        return podsOn(client, nodes).stream()
                .filter(pod -> !pod.getMetadata().getAnnotations().containsKey(MIRROR_POD))
                .filter(pod -> !controllerKind(pod).equals(Optional.of("DaemonSet")))
                .filter(pod ->
                        !List.of("Succeeded", "Failed")
                                .contains(String.valueOf(pod.getStatus().getPhase())))
                .toList();
    }

    private static Optional<String> controllerKind(Pod pod) {
        return pod.getMetadata().getOwnerReferences().stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .map(OwnerReference::getKind)
                .findFirst();
    }

    private static String name(Pod pod) {
        return pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
    }
}
