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

/** Mounts hugetlbfs for {@code emptyDir} volumes with a huge page medium. */
final class HugetlbfsMounter {
    static final String MEDIUM = "HugePages";

    private static final String RESOURCE = "hugepages-";

    private HugetlbfsMounter() {}

    /**
     * Mounts hugetlbfs unless it is already mounted.
     *
     * @param medium {@code HugePages}, optionally with a size, as in {@code HugePages-2Mi}
     * @param sizeBytes the size limit, or null for no limit
     * @throws PodConfigException if the Pod does not request exactly one matching page size
     * @throws IOException if the mount fails
     */
    static void mount(Pod pod, String medium, @Nullable Long sizeBytes, Path directory)
            throws IOException {
        if (HostMounts.isMountPoint(directory)) {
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
     * Returns the page size that the Pod's containers request, or throws with the kubelet's
     * message.
     */
    static String pageSize(Pod pod, String medium) {
        var desired = medium.equals(MEDIUM) ? "" : medium.substring(MEDIUM.length() + 1);
        List<Quantity> sizes =
                PodContainer.all(pod).stream()
                        .flatMap(HugetlbfsMounter::requested)
                        .filter(size -> desired.isEmpty() || size.equals(Quantity.parse(desired)))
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
