package dev.kaptan.controller.job;

import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;
import java.util.List;

/** What a Job does with its Pods next. */
sealed interface JobPodStep {
    /** Creates these. */
    record Create(List<Pod> pods) implements JobPodStep {
        public Create {
            pods = List.copyOf(pods);
        }
    }

    /** Deletes Pods that are no longer wanted: they are let go first, so that none counts. */
    record DeleteSurplus(List<Pod> pods) implements JobPodStep {
        public DeleteSurplus {
            pods = List.copyOf(pods);
        }
    }

    /** Deletes the Pods of a Job that ends; those of one that failed count as failed. */
    record Terminate(List<Pod> pods) implements JobPodStep {
        public Terminate {
            pods = List.copyOf(pods);
        }
    }

    /** Creates nothing before the back-off is over. */
    record BackOff(Duration left) implements JobPodStep {}

    /** Nothing to do. */
    record NoAction() implements JobPodStep {}
}
