package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.DownwardApiFields;
import dev.kaptan.agent.reference.ResourceFieldResolver;

import io.fabric8.kubernetes.api.model.DownwardAPIVolumeFile;

import java.util.List;

/** Renders Pod fields as files, for {@code downwardAPI} volumes and projections. */
record DownwardApiProjector(ResourceFieldResolver resources) {

    List<VolumeFile> of(VolumeSetupContext setup, List<DownwardAPIVolumeFile> items, int mode) {
        return items.stream()
                .map(item ->
                        VolumeFile.of(
                                item.getPath(),
                                value(setup, item),
                                item.getMode() == null ? mode : item.getMode()))
                .toList();
    }

    private String value(VolumeSetupContext setup, DownwardAPIVolumeFile item) {
        return item.getFieldRef() != null
                ? DownwardApiFields.value(
                        setup.pod(), item.getFieldRef().getFieldPath(), setup.addresses())
                : resources.value(setup.pod(), null, item.getResourceFieldRef());
    }
}
