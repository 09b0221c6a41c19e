package dev.kaptan.runtime.embedded;

import dev.kaptan.helpers.net.Ipv4Cidr;
import dev.kaptan.runtime.host.CidrClaims;
import dev.kaptan.runtime.host.KernelRouteReader;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Allocates Pod CIDRs to clusters with an embedded engine. Each gets one that nothing else on the
 * host uses, and keeps it for the life of its engine.
 */
record PodCidrAllocator(CidrClaims claims) {

    /** The candidate Pod CIDRs: 10.244.0.0/16 to 10.254.0.0/16. */
    private static final List<Ipv4Cidr> CANDIDATES =
            IntStream.rangeClosed(244, 254)
                    .mapToObj(i -> Ipv4Cidr.parseSubnet("10." + i + ".0.0/16"))
                    .toList();

    static PodCidrAllocator ofHost() {
        return new PodCidrAllocator(new CidrClaims(Path.of("/var/lib/kaptan/pod-ranges")));
    }

    Ipv4Cidr of(EngineDirectoryLayout files) throws IOException {
        var chosen = readRecorded(files.podRange());
        if (chosen != null) {
            claims.tryClaim(chosen, files.directory());
            return chosen;
        }
        Files.createDirectories(files.directory());
        var taken =
                Stream.concat(KernelRouteReader.read().stream(), rangesOfRunningEngines().stream())
                        .toList();
        var range = claims.claimFirst(CANDIDATES, taken, files.directory());
        if (range == null) {
            throw EngineSetupErrors.unavailable(
                    "no range of addresses from 10.244.0.0/16 to 10.254.0.0/16 is free for Pods:"
                            + " remove a cluster or a network that has one");
        }
        Files.writeString(files.podRange(), range + "\n");
        return range;
    }

    /** Claims the Pod CIDR of the existing cluster that this host joins. */
    void use(Ipv4Cidr range, EngineDirectoryLayout files) throws IOException {
        if (range.equals(readRecorded(files.podRange()))) {
            claims.tryClaim(range, files.directory());
            return;
        }
        if (!claims.tryClaim(range, files.directory())) {
            throw EngineSetupErrors.unavailable(
                    "another cluster on this host already uses the Pod CIDR (%s) of the cluster to join: remove it first"
                            .formatted(range));
        }
        Files.createDirectories(files.directory());
        Files.writeString(files.podRange(), range + "\n");
    }

    /** Releases an engine's Pod CIDR, even if the file that records it is missing. Idempotent. */
    void release(EngineDirectoryLayout files) throws IOException {
        var range = readRecorded(files.podRange());
        for (var claimed : range == null ? CANDIDATES : List.of(range)) {
            claims.release(claimed, files.directory());
        }
        claims.removeEmptyDirectories();
    }

    /**
     * Reads the Pod CIDR from a file. Returns null if the file is missing or, after a crash, empty.
     */
    static @Nullable Ipv4Cidr readRecorded(Path file) throws IOException {
        var text = Files.exists(file) ? Files.readString(file).strip() : "";
        return text.isEmpty() ? null : Ipv4Cidr.parseSubnet(text);
    }

    /**
     * Returns the Pod CIDRs of running engines. The routing table does not show them until a Pod
     * has started.
     */
    private static List<Ipv4Cidr> rangesOfRunningEngines() throws IOException {
        var ranges = new ArrayList<Ipv4Cidr>();
        for (var directory : ContainerdProcess.directories()) {
            var range = readRecorded(directory.resolve(EngineDirectoryLayout.POD_RANGE));
            if (range != null) {
                ranges.add(range);
            }
        }
        return ranges;
    }
}
