package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PodFields;
import dev.kaptan.agent.reference.ResourceFields;

import io.fabric8.kubernetes.api.model.DownwardAPIVolumeFile;

import java.util.List;

/** Fields of a Pod as files, for {@code downwardAPI} volumes and projections. */
record PodFieldFiles(ResourceFields resources) {

    List<VolumeFile> of(VolumeSetup setup, List<DownwardAPIVolumeFile> items, int mode) {
        return items.stream()
                .map(item ->
                        VolumeFile.of(
                                item.getPath(),
                                value(setup, item),
                                item.getMode() == null ? mode : item.getMode()))
                .toList();
    }

    private String value(VolumeSetup setup, DownwardAPIVolumeFile item) {
        return item.getFieldRef() != null
                ? PodFields.value(setup.pod(), item.getFieldRef().getFieldPath(), setup.addresses())
                : resources.value(setup.pod(), null, item.getResourceFieldRef());
    }
}
