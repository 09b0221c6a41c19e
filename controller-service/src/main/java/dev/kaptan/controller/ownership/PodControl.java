package dev.kaptan.controller.ownership;

import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.loop.ParallelWriteExecutor;
import dev.kaptan.controller.loop.ParallelWriteExecutor.Result;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/**
 * Creates and deletes an owner's Pods concurrently, recording Events and expectations. The
 * counterpart of upstream's {@code RealPodControl}.
 */
public final class PodControl {

    private final KubernetesClient client;
    private final ParallelWriteExecutor writes;
    private final EventRecorder events;
    private final ControllerExpectations expectations;
    private final PodEventMessages eventMessages;

    PodControl(
            KubernetesClient client,
            ParallelWriteExecutor writes,
            EventRecorder events,
            ControllerExpectations expectations,
            PodEventMessages eventMessages) {
        this.client = client;
        this.writes = writes;
        this.events = events;
        this.expectations = expectations;
        this.eventMessages = eventMessages;
    }

    /** Builds a Pod from the template. The owner is its controller and its name prefix. */
    public static Pod podOf(HasMetadata owner, PodTemplateSpec template) {
        var metadata = template.getMetadata();
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(owner.getMetadata().getNamespace())
                .withGenerateName(owner.getMetadata().getName() + "-")
                .withLabels(metadata.getLabels())
                .withAnnotations(metadata.getAnnotations())
                .withFinalizers(metadata.getFinalizers())
                .withOwnerReferences(OwnerReferences.controllerReference(owner))
                .endMetadata()
                .withSpec(template.getSpec())
                .build();
    }

    /**
     * Creates Pods in slow-start batches of 1, 2, 4 and so on. Stops at the first failed batch, so
     * that a rejected template costs one request instead of hundreds.
     */
    public PodWriteResult create(HasMetadata owner, List<Pod> pods) throws InterruptedException {
        if (pods.isEmpty()) {
            return PodWriteResult.empty();
        }
        var key = ObjectKey.of(owner);
        expectations.expectCreations(key, pods.size());
        var created = new ArrayList<Pod>();
        int done = 0;
        for (int batch = 1; done < pods.size(); batch = Math.min(2 * batch, pods.size() - done)) {
            var failure = createBatch(owner, pods.subList(done, done + batch), created);
            done += batch;
            if (failure != null) {
                expectations.created(key, pods.size() - done);
                return new PodWriteResult(created, failure);
            }
        }
        return new PodWriteResult(created, null);
    }

    private @Nullable RuntimeException createBatch(
            HasMetadata owner, List<Pod> pods, List<Pod> created) throws InterruptedException {
        RuntimeException failure = null;
        var creations =
                pods.stream()
                        .<Callable<Pod>>map(pod -> () -> client.resource(pod).create())
                        .toList();
        for (var result : writes.runAll(creations)) {
            switch (result) {
                case Result.Succeeded<Pod>(Pod pod) -> {
                    created.add(pod);
                    events.normal(
                            owner,
                            "SuccessfulCreate",
                            eventMessages.created(owner, pod.getMetadata().getName()));
                }
                case Result.Failed<Pod>(RuntimeException cause) -> {
                    failure = cause;
                    expectations.created(ObjectKey.of(owner), 1);
                }
            }
        }
        if (failure != null && !FailureMessage.isNamespaceTerminating(failure)) {
            events.warning(
                    owner,
                    "FailedCreate",
                    eventMessages.createFailed(
                            owner,
                            pods.getFirst().getMetadata().getName(),
                            FailureMessage.of(failure)));
        }
        return failure;
    }

    /** Deletes all Pods concurrently. */
    public PodWriteResult delete(HasMetadata owner, List<Pod> pods) throws InterruptedException {
        if (pods.isEmpty()) {
            return PodWriteResult.empty();
        }
        expectations.expectDeletions(ObjectKey.of(owner), uids(pods));
        var deletions =
                pods.stream().<Callable<Pod>>map(pod -> () -> deleteOne(owner, pod)).toList();
        var gone = new ArrayList<Pod>();
        RuntimeException failure = null;
        for (var result : writes.runAll(deletions)) {
            switch (result) {
                case Result.Succeeded<Pod>(Pod pod) -> gone.add(pod);
                case Result.Failed<Pod>(RuntimeException cause) -> failure = cause;
            }
        }
        return new PodWriteResult(gone, failure);
    }

    private Pod deleteOne(HasMetadata owner, Pod pod) {
        var key = ObjectKey.of(owner);
        try {
            // The client reports an already deleted Pod as an empty result, not as a failure.
            if (client.resource(pod).delete().isEmpty()) {
                expectations.deleted(key, pod.getMetadata().getUid());
            }
        } catch (KubernetesClientException rejected) {
            expectations.deleted(key, pod.getMetadata().getUid());
            events.warning(
                    owner,
                    "FailedDelete",
                    eventMessages.deleteFailed(
                            owner, pod.getMetadata().getName(), FailureMessage.of(rejected)));
            throw rejected;
        }
        events.normal(
                owner,
                "SuccessfulDelete",
                eventMessages.deleted(owner, pod.getMetadata().getName()));
        return pod;
    }

    private static Set<String> uids(List<Pod> pods) {
        return pods.stream()
                .map(pod -> pod.getMetadata().getUid())
                .collect(Collectors.toUnmodifiableSet());
    }
}
