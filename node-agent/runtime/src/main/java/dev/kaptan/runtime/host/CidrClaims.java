package dev.kaptan.runtime.host;

import dev.kaptan.helpers.net.Ipv4Cidr;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Records which cluster on this host owns which CIDR, so that clusters do not overlap. The claims
 * are files, because a stopped cluster has no processes or routes that reveal its CIDR.
 *
 * @param directory holds one file per claimed CIDR, which contains the path of the owner's
 *     directory
 */
public record CidrClaims(Path directory) {

    /**
     * Claims the first free candidate.
     *
     * @param taken ranges that must not be overlapped
     * @return null if none is free
     */
    public @Nullable Ipv4Cidr claimFirst(
            List<Ipv4Cidr> candidates, List<Ipv4Cidr> taken, Path owner) throws IOException {
        var occupied = new ArrayList<>(taken);
        while (true) {
            var range = firstFree(candidates, occupied);
            if (range == null || tryClaim(range, owner)) {
                return range;
            }
            occupied.add(range);
        }
    }

    static @Nullable Ipv4Cidr firstFree(List<Ipv4Cidr> candidates, List<Ipv4Cidr> taken) {
        return candidates.stream()
                .filter(range -> taken.stream().noneMatch(other -> overlap(range, other)))
                .findFirst()
                .orElse(null);
    }

    private static boolean overlap(Ipv4Cidr one, Ipv4Cidr other) {
        return one.contains(other) || other.contains(one);
    }

    /**
     * Claims a range. Returns false if another owner, running or not, has it. If this process may
     * not write to the claims directory, returns true without recording the claim.
     */
    public boolean tryClaim(Ipv4Cidr range, Path owner) throws IOException {
        var claim = claimFile(range);
        try {
            Files.createDirectories(directory);
            Files.writeString(claim, owner.toString(), StandardOpenOption.CREATE_NEW);
            return true;
        } catch (AccessDeniedException e) {
            return true;
        } catch (FileAlreadyExistsException e) {
            var present = Path.of(Files.readString(claim));
            if (present.equals(owner) || Files.isDirectory(present)) {
                return present.equals(owner);
            }
            Files.deleteIfExists(claim); // the owner's directory was deleted by hand
            return tryClaim(range, owner);
        } catch (IOException e) {
            Files.deleteIfExists(claim); // a full disk leaves an empty file, which names no owner
            throw e;
        }
    }

    /**
     * Releases a range. Idempotent.
     *
     * @return whether the range was claimed by this owner
     */
    public boolean release(Ipv4Cidr range, Path owner) throws IOException {
        var claim = claimFile(range);
        boolean had = Files.exists(claim) && Files.readString(claim).equals(owner.toString());
        if (had) {
            Files.delete(claim);
        }
        removeEmptyDirectories();
        return had;
    }

    /**
     * Removes the claims directory and its parent, which all clusters on this host share, if they
     * are empty.
     */
    public void removeEmptyDirectories() throws IOException {
        for (var empty : List.of(directory, directory.resolveSibling(""))) {
            try {
                Files.deleteIfExists(empty);
            } catch (FileSystemException e) {
                return; // other claims exist, or the directory is a mount point
            }
        }
    }

    /** Returns whether no range is claimed. */
    public boolean isEmpty() {
        var claims = directory.toFile().list();
        return claims == null || claims.length == 0;
    }

    private Path claimFile(Ipv4Cidr range) {
        return directory.resolve(range.first().toString());
    }
}
