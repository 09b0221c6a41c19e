package dev.kaptan.controller.job;

import dev.kaptan.controller.ownership.PodControl;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

import java.util.List;

/** Builds the Pods of a Job. */
final class JobPodFactory {
    private static final String INDEX_VARIABLE = "JOB_COMPLETION_INDEX";

    /**
     * The maximum generateName length, which leaves room for five random characters within the
     * 63-character limit.
     */
    private static final int MAX_GENERATE_NAME_LENGTH = 58;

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

    /** Builds a Pod with its completion index in its name, hostname, labels and environment. */
    Pod withIndex(int index) {
        var name = job.getMetadata().getName();
        var suffix = "-" + index;
        var prefix =
                name.substring(
                        0, Math.min(name.length(), MAX_GENERATE_NAME_LENGTH - suffix.length()));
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

    /** Like {@link #withIndex(int)}, with annotations for the index's previous failure counts. */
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
