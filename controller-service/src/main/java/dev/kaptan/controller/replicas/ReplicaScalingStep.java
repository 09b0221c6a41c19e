package dev.kaptan.controller.replicas;

import io.fabric8.kubernetes.api.model.Pod;

import java.util.List;

/** An action that moves the replica count towards the desired one. */
sealed interface ReplicaScalingStep {
    /** Creates this many Pods from the template. */
    record CreatePods(int count) implements ReplicaScalingStep {
        public CreatePods {
            if (count <= 0) {
                throw new IllegalArgumentException("count " + count + " is not positive");
            }
        }
    }

    /** Deletes these Pods. */
    record DeletePods(List<Pod> pods) implements ReplicaScalingStep {
        public DeletePods {
            pods = List.copyOf(pods);
        }
    }

    /** No action is needed. */
    record NoAction() implements ReplicaScalingStep {}
}
