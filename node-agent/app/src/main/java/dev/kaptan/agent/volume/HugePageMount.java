package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.host.HostMounts;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Directories in huge pages, for {@code emptyDir} volumes of that medium. */
final class HugePageMount {
    static final String MEDIUM = "HugePages";

    private static final String RESOURCE = "hugepages-";

    private HugePageMount() {}

    /**
     * Mounts one unless it is mounted.
     * @param medium {@code HugePages}, or that with a size behind it, as in {@code HugePages-2Mi}
     * @param sizeBytes null for as many pages as there are
     * @throws PodConfigException if the Pod does not request pages of one such size
     * @throws IOException if the host does not mount it
     */
    static void mount(Pod pod, String medium, @Nullable Long sizeBytes, Path directory)
            throws IOException {
        if (HostMounts.has(directory)) {
            return;
        }
        var options = "pagesize=" + pageSize(pod, medium);
        var failure =
                HostMounts.mount(
                        "-t",
                        "hugetlbfs",
                        "-o",
                        sizeBytes == null ? options : options + ",size=" + sizeBytes,
                        "nodev",
                        directory.toString());
        if (failure != null) {
            throw new IOException("huge pages cannot be mounted: " + failure);
        }
    }

    /**
     * The one that the Pod's containers request, in the words of the kubelet where there is none.
     */
    static String pageSize(Pod pod, String medium) {
        var wanted = medium.equals(MEDIUM) ? "" : medium.substring(MEDIUM.length() + 1);
        List<Quantity> sizes =
                PodContainer.all(pod).stream()
                        .flatMap(HugePageMount::requested)
                        .filter(size -> wanted.isEmpty() || size.equals(Quantity.parse(wanted)))
                        .distinct()
                        .toList();
        if (sizes.isEmpty()) {
            throw PodConfigException.of(
                    "medium %s: hugePages storage requested, but there is no resource request for huge pages"
                            .formatted(medium));
        }
        if (sizes.size() > 1) {
            throw PodConfigException.of(
                    "medium: %s can't be used if container requests multiple huge page sizes"
                            .formatted(medium));
        }
        return sizes.getFirst().toString();
    }

    private static Stream<Quantity> requested(PodContainer container) {
        var resources = container.spec().getResources();
        return resources == null
                ? Stream.of()
                : Stream.of(resources.getRequests(), resources.getLimits())
                        .flatMap(amounts -> amounts.keySet().stream())
                        .filter(name -> name.startsWith(RESOURCE))
                        .map(name -> Quantity.parse(name.substring(RESOURCE.length())));
    }
}
