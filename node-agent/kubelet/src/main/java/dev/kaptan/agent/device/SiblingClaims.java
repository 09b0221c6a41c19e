package dev.kaptan.agent.device;

import dev.kaptan.agent.cdi.CdiDeviceInjector;
import dev.kaptan.agent.plugin.KeyedMutex;
import dev.kaptan.agent.plugin.PluginDriverException;

import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * The claims that the other nodes of this host have prepared. A driver publishes the host's
 * hardware once for each node, so the scheduler may allocate it twice. A device without a device
 * file, as that of a mock driver, exists once for each node.
 *
 * @param directories returns the checkpoint directories of the other nodes
 */
record SiblingClaims(Supplier<List<Path>> directories, CdiDeviceInjector cdi, String boot) {
    /** Shared, because the nodes of a host run in one process. */
    private static final KeyedMutex LOCKS = new KeyedMutex();

    /**
     * Runs the preparation of devices while no other node can prepare them.
     *
     * @throws PluginDriverException if another node uses the hardware of an exclusive allocation
     */
    void whileFree(
            List<DeviceRequestAllocationResult> allocated, KeyedMutex.LockedOperation preparation)
            throws IOException {
        var exclusive =
                directories.get().isEmpty()
                        ? List.<DeviceRequestAllocationResult>of()
                        : allocated.stream()
                                .filter(each ->
                                        !Boolean.TRUE.equals(each.getAdminAccess())
                                                && each.getShareID() == null)
                                .toList();
        locked(
                exclusive.stream()
                        .map(each -> each.getDriver() + "/" + each.getDevice())
                        .distinct()
                        .sorted()
                        .toList(),
                () -> {
                    requireFree(exclusive);
                    preparation.run();
                });
    }

    private static void locked(List<String> keys, KeyedMutex.LockedOperation action)
            throws IOException {
        if (keys.isEmpty()) {
            action.run();
        } else {
            LOCKS.withLock(keys.getFirst(), () -> locked(keys.subList(1, keys.size()), action));
        }
    }

    private void requireFree(List<DeviceRequestAllocationResult> exclusive)
            throws PluginDriverException {
        var used =
                directories.get().stream()
                        .flatMap(directory -> new ClaimInfoCache(directory).all().stream())
                        .filter(claim -> claim.isPrepared(boot))
                        .flatMap(claim -> claim.devices("").stream())
                        .toList();
        for (var wanted : exclusive) {
            if (used.stream().anyMatch(each -> isSameHardware(each, wanted))) {
                throw PluginDriverException.of(
                        "device %s of %s is in use on another node of this host; run the driver on only one of its nodes"
                                .formatted(wanted.getDevice(), wanted.getDriver()));
            }
        }
    }

    /** Within one pool, the scheduler has decided who shares a device. */
    private boolean isSameHardware(ClaimedDevice used, DeviceRequestAllocationResult wanted) {
        return used.driver().equals(wanted.getDriver())
                && used.name().equals(wanted.getDevice())
                && !used.pool().equals(wanted.getPool())
                && used.cdi().stream().anyMatch(cdi::hasDeviceFile);
    }
}
