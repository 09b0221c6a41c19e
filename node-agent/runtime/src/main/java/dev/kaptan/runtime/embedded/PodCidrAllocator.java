package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.address.Cidr;
import dev.kaptan.runtime.host.CidrClaims;
import dev.kaptan.runtime.host.KernelRoutes;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The ranges of clusters that have an engine of their own: each gets one that nothing else on the
 * machine uses and keeps it for the life of its engine.
 */
record PodCidrAllocator(CidrClaims claims) {

    /** Upstream's usual range and the ten behind it. */
    private static final List<Cidr> CANDIDATES =
            IntStream.rangeClosed(244, 254)
                    .mapToObj(i -> Cidr.parse("10." + i + ".0.0/16"))
                    .toList();

    static PodCidrAllocator ofMachine() {
        return new PodCidrAllocator(new CidrClaims(Path.of("/var/lib/kaptan/pod-ranges")));
    }

    Cidr of(EngineDirectoryLayout files) throws IOException {
        var chosen = written(files.podRange());
        if (chosen != null) {
            claims.take(chosen, files.directory());
            return chosen;
        }
        Files.createDirectories(files.directory());
        var taken = Stream.concat(KernelRoutes.read().stream(), neighbours().stream()).toList();
        var range = claims.takeFirst(CANDIDATES, taken, files.directory());
        if (range == null) {
            throw EngineSetupErrors.unavailable(
                    "no range of addresses from 10.244.0.0/16 to 10.254.0.0/16 is free for Pods:"
                            + " remove a cluster or a network that has one");
        }
        Files.writeString(files.podRange(), range + "\n");
        return range;
    }

    /** Takes the range that a cluster of other machines has. */
    void use(Cidr range, EngineDirectoryLayout files) throws IOException {
        if (range.equals(written(files.podRange()))) {
            claims.take(range, files.directory());
            return;
        }
        if (!claims.take(range, files.directory())) {
            throw EngineSetupErrors.unavailable(
                    "another cluster of this machine has the addresses of Pods (%s) that the joined one has: remove it first"
                            .formatted(range));
        }
        Files.createDirectories(files.directory());
        Files.writeString(files.podRange(), range + "\n");
    }

    /** Gives the range of an engine to others, also where its file is lost. Idempotent. */
    void release(EngineDirectoryLayout files) throws IOException {
        var range = written(files.podRange());
        for (var claimed : range == null ? CANDIDATES : List.of(range)) {
            claims.release(claimed, files.directory());
        }
        claims.removeEmptyFolders();
    }

    /** Null if there is none: a crash may leave an empty file. */
    static @Nullable Cidr written(Path file) throws IOException {
        var text = Files.exists(file) ? Files.readString(file).strip() : "";
        return text.isEmpty() ? null : Cidr.parse(text);
    }

    /** Engines that run already, but have no Pod and therefore no route yet. */
    private static List<Cidr> neighbours() throws IOException {
        var ranges = new ArrayList<Cidr>();
        for (var directory : ContainerdProcess.directories()) {
            var range = written(directory.resolve(EngineDirectoryLayout.POD_RANGE));
            if (range != null) {
                ranges.add(range);
            }
        }
        return ranges;
    }
}
