package dev.kaptan.controller.statefulset;

import dev.kaptan.controller.ownership.PodControl;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Builds the Pods of a StatefulSet, each with its own name, DNS name and claims. */
final class StatefulSetPodFactory {
    static final String NAME = "statefulset.kubernetes.io/pod-name";
    static final String INDEX = "apps.kubernetes.io/pod-index";

    private StatefulSetPodFactory() {}

    static Pod build(StatefulSet set, PodTemplateSpec template, String revision, int ordinal) {
        var name = set.getMetadata().getName() + "-" + ordinal;
        return new PodBuilder(PodControl.podOf(set, template))
                .editMetadata()
                .withName(name)
                .addToLabels(identity(name, ordinal))
                .addToLabels(StatefulSetSyncState.REVISION, revision)
                .endMetadata()
                .editSpec()
                .withHostname(name)
                .withSubdomain(set.getSpec().getServiceName())
                .withVolumes(volumes(set, template, ordinal))
                .endSpec()
                .build();
    }

    /** Returns the labels that identify a single Pod. */
    static Map<String, String> identity(String name, int ordinal) {
        return Map.of(NAME, name, INDEX, Integer.toString(ordinal));
    }

    static String claimName(StatefulSet set, PersistentVolumeClaim template, int ordinal) {
        return template.getMetadata().getName() + "-" + set.getMetadata().getName() + "-" + ordinal;
    }

    /** Returns a Pod's volumes. A claim template overrides a template volume of the same name. */
    private static List<Volume> volumes(StatefulSet set, PodTemplateSpec template, int ordinal) {
        var volumes = new ArrayList<Volume>();
        for (var claim : set.getSpec().getVolumeClaimTemplates()) {
            volumes.add(
                    new VolumeBuilder()
                            .withName(claim.getMetadata().getName())
                            .withNewPersistentVolumeClaim()
                            .withClaimName(claimName(set, claim, ordinal))
                            .endPersistentVolumeClaim()
                            .build());
        }
        var replaced = volumes.stream().map(Volume::getName).toList();
        template.getSpec().getVolumes().stream()
                .filter(volume -> !replaced.contains(volume.getName()))
                .forEach(volumes::add);
        return volumes;
    }
}
