package dev.kaptan.runtime.embedded;

import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.linux.Rootless;
import dev.kaptan.runtime.host.CidrClaims;
import dev.kaptan.runtime.host.HostNetworks;
import dev.kaptan.service.DurableFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Allocates Pod CIDRs to clusters with an embedded engine. Each gets one that nothing else on the
 * host uses, and keeps it for the life of its engine.
 */
record PodCidrAllocator(CidrClaims claims) {

    static PodCidrAllocator ofHost() {
        // A cluster without root shares its network with no other.
        var shared = Rootless.isEntered() ? Rootless.DIRECTORY : Path.of("/var/lib/kaptan");
        return new PodCidrAllocator(new CidrClaims(shared.resolve("pod-ranges")));
    }

    IpPrefix of(EngineDirectoryLayout files) throws IOException {
        return of(files, HostNetworks.read());
    }

    IpPrefix of(EngineDirectoryLayout files, HostNetworks host) throws IOException {
        var chosen = readRecorded(files.podRange());
        if (chosen != null) {
            claims.tryClaim(chosen, files.directory());
            return chosen;
        }
        Files.createDirectories(files.directory());
        var usable = host.reserving(rangesOfRunningEngines()).usable(HostNetworks.POD_CANDIDATES);
        var range = claims.claimFirst(usable, files.directory());
        if (range == null) {
            throw EngineSetupErrors.unavailable(
                    "no range of addresses is free for Pods: choose one with kaptan up --pod-cidr");
        }
        DurableFiles.write(files.podRange(), range + "\n");
        return range;
    }

    /** Claims a given Pod CIDR: the user's, or that of the cluster that this host joins. */
    void use(IpPrefix range, EngineDirectoryLayout files) throws IOException {
        if (range.equals(readRecorded(files.podRange()))) {
            claims.tryClaim(range, files.directory());
            return;
        }
        if (claims.claimFirst(List.of(range), files.directory()) == null) {
            throw EngineSetupErrors.unavailable(
                    "another cluster on this host already uses the Pod CIDR (%s) of this one: remove it first"
                            .formatted(range));
        }
        DurableFiles.write(files.podRange(), range + "\n");
    }

    /** Releases an engine's Pod CIDR, even if the file that records it is missing. Idempotent. */
    void release(EngineDirectoryLayout files) throws IOException {
        var range = readRecorded(files.podRange());
        for (var claimed : range == null ? HostNetworks.POD_CANDIDATES : List.of(range)) {
            claims.release(claimed, files.directory());
        }
        claims.removeEmptyDirectories();
    }

    /**
     * Reads the Pod CIDR from a file. Returns null if the file is missing or, after a crash, empty.
     */
    static @Nullable IpPrefix readRecorded(Path file) throws IOException {
        var text = Files.exists(file) ? Files.readString(file).strip() : "";
        return text.isEmpty() ? null : IpPrefix.parseSubnet(text);
    }

    /**
     * Returns the Pod CIDRs of running engines. The routing table does not show them until a Pod
     * has started.
     */
    private static List<IpPrefix> rangesOfRunningEngines() throws IOException {
        var ranges = new ArrayList<IpPrefix>();
        for (var directory : ContainerdProcess.directories()) {
            var range = readRecorded(directory.resolve(EngineDirectoryLayout.POD_RANGE));
            if (range != null) {
                ranges.add(range);
            }
        }
        return ranges;
    }
}
