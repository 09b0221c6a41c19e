package dev.kaptan.standalone.supervisor;

import dev.kaptan.helpers.UserException;
import dev.kaptan.linux.UserNamespace;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.platform.rootless.CgroupDelegation;
import dev.kaptan.standalone.platform.rootless.Uplink;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What a cluster without root has on its host, outside its namespaces (ADR 134). */
public record RootlessHost(DataDirectoryLayout layout) {
    Uplink uplink() {
        return new Uplink(
                layout.engine().resolve("tools/bin/pasta"), layout.run().resolve("pasta.pid"));
    }

    CgroupDelegation cgroup() {
        return new CgroupDelegation(
                "kaptan-%08x".formatted(layout.directory().toString().hashCode()),
                layout.run().resolve("cgroup"));
    }

    private Path ids() {
        return layout.run().resolve("subordinate-ids");
    }

    /** Returns whether the cluster has ever started without root. */
    public boolean isUsed() {
        return Files.exists(ids());
    }

    /** Records the IDs to which the files of Pods belong. Call it in the namespaces. */
    void recordIds() throws IOException {
        DurableFiles.write(ids(), currentIds());
    }

    private static String currentIds() {
        return UserNamespace.hasSingleId() ? "" : UserNamespace.describeIds();
    }

    /**
     * Checks that the files of Pods still have their owners. Call it in the namespaces.
     *
     * @throws UserException if the user has lost subordinate IDs, or they have moved
     */
    public void requireSameIds() throws IOException {
        var recorded = isUsed() ? Files.readString(ids()) : "";
        if (!recorded.isEmpty() && !UserNamespace.keepsIds(recorded, UserNamespace.describeIds())) {
            throw new UserException(
                    "the files of this cluster belong to the %s, but you now have the %s: restore /etc/subuid, /etc/subgid and the package uidmap. To get more IDs, lengthen the last range or add one after it"
                            .formatted(recorded, UserNamespace.describeIds()));
        }
    }

    /** Ends the uplink and removes the cgroup of a stopped cluster, if it has them. */
    public void release() throws IOException, InterruptedException {
        if (isUsed()) {
            uplink().stop();
            cgroup().remove();
        }
    }
}
