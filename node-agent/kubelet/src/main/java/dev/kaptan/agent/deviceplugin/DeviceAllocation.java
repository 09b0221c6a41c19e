package dev.kaptan.agent.deviceplugin;

import dev.kaptan.deviceplugin.api.DevicePlugins.ContainerEdits;

import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The devices of one resource that a container has.
 *
 * @param pod the Pod's UID
 * @param response the plugin's response in Base64, which every restart of the container reuses
 */
record DeviceAllocation(
        String pod, String container, String resource, List<String> ids, String response) {
    DeviceAllocation {
        Stream.of(pod, container, resource, response).forEach(Objects::requireNonNull);
        ids = List.copyOf(ids);
    }

    static String encode(ContainerEdits edits) {
        return Base64.getEncoder().encodeToString(edits.toByteArray());
    }

    ContainerEdits edits() throws IOException {
        return ContainerEdits.parseFrom(Base64.getDecoder().decode(response));
    }
}
