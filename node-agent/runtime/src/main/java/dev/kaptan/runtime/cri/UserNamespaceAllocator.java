package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.IDMapping;
import dev.kaptan.cri.api.Cri.NamespaceMode;
import dev.kaptan.cri.api.Cri.PodSandbox;
import dev.kaptan.cri.api.Cri.UserNamespace;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Gives each Pod with a user namespace 65536 host IDs that no other Pod on the engine has
 * (KEP-127).
 *
 * <p>The sandboxes are the only record of the ranges, so these survive a restart of the agent and
 * hold across the nodes that share an engine. The search starts at a hash of the Pod's UID, so that
 * Pods that start at the same time rarely choose the same range.
 */
final class UserNamespaceAllocator {

    private static final int LENGTH = 1 << 16;

    /**
     * The IDs that systemd reserves for containers (its document UIDS-GIDS), in units of ranges.
     */
    private static final int FIRST_RANGE = 0x0008;

    private static final int RANGES = 0x7000 - FIRST_RANGE;

    private final Supplier<List<PodSandbox>> sandboxes;

    /**
     * Creates the allocator.
     *
     * @param sandboxes supplies the sandboxes of all nodes that share the engine
     */
    UserNamespaceAllocator(Supplier<List<PodSandbox>> sandboxes) {
        this.sandboxes = sandboxes;
    }

    /** Returns a free range. It is taken once a sandbox has it; call {@link #confirm} then. */
    UserNamespace choose(String podUid) {
        var taken = takenByOthers(podUid);
        int start = Math.floorMod(podUid.hashCode(), RANGES);
        return IntStream.range(start, start + RANGES)
                .mapToObj(index -> namespace((FIRST_RANGE + index % RANGES) * LENGTH))
                .filter(each -> !taken.contains(each))
                .findFirst()
                .orElseThrow(() ->
                        ContainerRuntimeException.of(
                                Kind.CREATE, "no host IDs are free for a user namespace"));
    }

    /**
     * Fails if another Pod has taken the range since it was chosen. Of two such Pods, at least the
     * later one fails.
     */
    void confirm(String podUid, UserNamespace chosen) {
        if (takenByOthers(podUid).contains(chosen)) {
            throw ContainerRuntimeException.of(
                    Kind.START,
                    "another Pod took the host IDs of the user namespace at the same time");
        }
    }

    private Set<UserNamespace> takenByOthers(String podUid) {
        return sandboxes.get().stream()
                .filter(found -> !found.getMetadata().getUid().equals(podUid))
                .map(CriSandboxConfigFactory::userNamespace)
                .collect(Collectors.toSet());
    }

    private static UserNamespace namespace(int firstHostId) {
        var ids = IDMapping.newBuilder().setHostId(firstHostId).setLength(LENGTH).build();
        return UserNamespace.newBuilder()
                .setMode(NamespaceMode.POD)
                .addUids(ids)
                .addGids(ids)
                .build();
    }
}
