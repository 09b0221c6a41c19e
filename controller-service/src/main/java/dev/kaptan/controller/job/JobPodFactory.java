package dev.kaptan.controller.job;

import dev.kaptan.controller.ownership.PodControl;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

import java.util.List;

/** Makes the Pods of a Job. */
final class JobPodFactory {
    private static final String INDEX_VARIABLE = "JOB_COMPLETION_INDEX";

    /** So that the server can add its five random characters within 63. */
    private static final int LONGEST_PREFIX = 58;

    private final Job job;
    private final Pod pod;

    JobPodFactory(Job job) {
        this.job = job;
        pod =
                new PodBuilder(PodControl.podOf(job, job.getSpec().getTemplate()))
                        .editMetadata()
                        .addToFinalizers(JobSnapshot.FINALIZER)
                        .endMetadata()
                        .build();
    }

    Pod withoutIndex() {
        return pod;
    }

    /** A Pod that can find its index in its name, host name, labels and environment. */
    Pod withIndex(int index) {
        var name = job.getMetadata().getName();
        var suffix = "-" + index;
        var prefix = name.substring(0, Math.min(name.length(), LONGEST_PREFIX - suffix.length()));
        var text = Integer.toString(index);
        return new PodBuilder(pod)
                .editMetadata()
                .withGenerateName(prefix + suffix + "-")
                .addToAnnotations(PodCompletionIndex.KEY, text)
                .addToLabels(PodCompletionIndex.KEY, text)
                .endMetadata()
                .editSpec()
                .withHostname(name + suffix)
                .withContainers(withVariable(pod.getSpec().getContainers()))
                .withInitContainers(withVariable(pod.getSpec().getInitContainers()))
                .endSpec()
                .build();
    }

    /** Also tells how often the index failed before, which is counted nowhere else. */
    Pod withIndex(int index, int failures, int ignored) {
        var indexed =
                new PodBuilder(withIndex(index))
                        .editMetadata()
                        .addToAnnotations(PodCompletionIndex.FAILURES, Integer.toString(failures))
                        .endMetadata();
        if (ignored > 0) {
            indexed.editMetadata()
                    .addToAnnotations(PodCompletionIndex.IGNORED, Integer.toString(ignored))
                    .endMetadata();
        }
        return indexed.build();
    }

    private static List<Container> withVariable(List<Container> containers) {
        return containers.stream().map(JobPodFactory::withVariable).toList();
    }

    private static Container withVariable(Container container) {
        if (container.getEnv().stream().anyMatch(each -> each.getName().equals(INDEX_VARIABLE))) {
            return container;
        }
        return container
                .edit()
                .addToEnv(
                        new EnvVarBuilder()
                                .withName(INDEX_VARIABLE)
                                .withNewValueFrom()
                                .withNewFieldRef()
                                .withFieldPath("metadata.labels['" + PodCompletionIndex.KEY + "']")
                                .endFieldRef()
                                .endValueFrom()
                                .build())
                .build();
    }
}
