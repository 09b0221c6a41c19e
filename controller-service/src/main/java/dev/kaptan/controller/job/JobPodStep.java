package dev.kaptan.controller.job;

import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;
import java.util.List;

/** The next action on a Job's Pods. */
sealed interface JobPodStep {
    record Create(List<Pod> pods) implements JobPodStep {
        public Create {
            pods = List.copyOf(pods);
        }
    }

    /** Deletes surplus Pods, after removing their finalizers so that they are not counted. */
    record DeleteSurplus(List<Pod> pods) implements JobPodStep {
        public DeleteSurplus {
            pods = List.copyOf(pods);
        }
    }

    /**
     * Deletes the active Pods of a Job that is finishing. If the Job failed, they count as failed.
     */
    record Terminate(List<Pod> pods) implements JobPodStep {
        public Terminate {
            pods = List.copyOf(pods);
        }
    }

    /** Creates no Pods until the backoff has elapsed. */
    record BackOff(Duration left) implements JobPodStep {}

    record NoAction() implements JobPodStep {}
}
