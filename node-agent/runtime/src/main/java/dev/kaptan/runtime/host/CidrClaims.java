package dev.kaptan.runtime.host;

import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.service.DurableFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Records which cluster on this host owns which CIDR, so that clusters do not overlap. The claims
 * are files, because a stopped cluster has no processes or routes that reveal its CIDR.
 *
 * @param directory holds one file per claimed CIDR, which contains the path of the owner's
 *     directory
 */
public record CidrClaims(Path directory) {

    /** The prefix length that the name of a claim omits. */
    private static final int USUAL_PREFIX = 16;

    /**
     * Claims the first free candidate.
     *
     * @return null if none is free
     */
    public @Nullable IpPrefix claimFirst(List<IpPrefix> candidates, Path owner) throws IOException {
        var taken = ofOthers(owner);
        for (var range : candidates) {
            if (taken.stream().noneMatch(range::overlaps) && tryClaim(range, owner)) {
                return range;
            }
        }
        return null;
    }

    /** Returns the ranges of the other owners that still exist. */
    public List<IpPrefix> ofOthers(Path owner) {
        return List.copyOf(otherOwners(owner).keySet());
    }

    /** Returns the other owners that still exist, or that this user cannot see, by their ranges. */
    public Map<IpPrefix, Path> otherOwners(Path owner) {
        var owners = new LinkedHashMap<IpPrefix, Path>();
        for (var name : Objects.requireNonNullElse(directory.toFile().list(), new String[0])) {
            try {
                var present = Path.of(Files.readString(directory.resolve(name)));
                if (!present.equals(owner) && present.isAbsolute() && !Files.notExists(present)) {
                    owners.put(
                            IpPrefix.parseIpv4(
                                    name.contains("_")
                                            ? name.replace('_', '/')
                                            : name + "/" + USUAL_PREFIX),
                            present);
                }
            } catch (IOException | IllegalArgumentException releasedOrForeign) {
                // tryClaim decides about a range with this name.
            }
        }
        return owners;
    }

    /**
     * Claims a range. Returns false if another owner, running or not, has it. If this process may
     * not write to the claims directory, returns true without recording the claim.
     */
    public boolean tryClaim(IpPrefix range, Path owner) throws IOException {
        var claim = claimFile(range);
        try {
            if (Files.exists(claim)) {
                throw new FileAlreadyExistsException(
                        claim.toString()); // without writing, for a full disk
            }
            DurableFiles.create(claim, owner.toString(), DurableFiles.Mode.READABLE);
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
        }
    }

    /**
     * Releases a range. Idempotent.
     *
     * @return whether the range was claimed by this owner
     */
    public boolean release(IpPrefix range, Path owner) throws IOException {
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

    private Path claimFile(IpPrefix range) {
        return directory.resolve(
                range.first() + (range.prefix() == USUAL_PREFIX ? "" : "_" + range.prefix()));
    }
}
