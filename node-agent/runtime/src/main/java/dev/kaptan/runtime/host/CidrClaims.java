package dev.kaptan.runtime.host;

import dev.kaptan.runtime.address.Cidr;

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
 * The ranges that the clusters of one machine have for one purpose. A cluster that rests, after a
 * restart of the machine for example, has neither processes nor routes that would tell of its
 * range.
 *
 * @param folder has a file for each range that is taken, which names the directory of its owner
 */
public record CidrClaims(Path folder) {

    /**
     * Takes the first of the candidates that is free.
     *
     * @param taken ranges of which no part is free
     * @return null where none is
     */
    public @Nullable Cidr takeFirst(List<Cidr> candidates, List<Cidr> taken, Path owner)
            throws IOException {
        var occupied = new ArrayList<>(taken);
        while (true) {
            var range = firstFree(candidates, occupied);
            if (range == null || take(range, owner)) {
                return range;
            }
            occupied.add(range);
        }
    }

    static @Nullable Cidr firstFree(List<Cidr> candidates, List<Cidr> taken) {
        return candidates.stream()
                .filter(range -> taken.stream().noneMatch(other -> overlap(range, other)))
                .findFirst()
                .orElse(null);
    }

    private static boolean overlap(Cidr one, Cidr other) {
        return one.contains(other) || other.contains(one);
    }

    /**
     * False if another owner has it, which may not run. True where this process may not write the
     * folder: its claims then protect nothing.
     */
    public boolean take(Cidr range, Path owner) throws IOException {
        var claim = claim(range);
        try {
            Files.createDirectories(folder);
            Files.writeString(claim, owner.toString(), StandardOpenOption.CREATE_NEW);
            return true;
        } catch (AccessDeniedException e) {
            return true;
        } catch (FileAlreadyExistsException e) {
            var present = Path.of(Files.readString(claim));
            if (present.equals(owner) || Files.isDirectory(present)) {
                return present.equals(owner);
            }
            Files.deleteIfExists(claim); // its owner was deleted by hand
            return take(range, owner);
        } catch (IOException e) {
            Files.deleteIfExists(claim); // a full disk leaves an empty file, which names nobody
            throw e;
        }
    }

    /**
     * Gives a range to others. Idempotent.
     *
     * @return whether this owner had it
     */
    public boolean release(Cidr range, Path owner) throws IOException {
        var claim = claim(range);
        boolean had = Files.exists(claim) && Files.readString(claim).equals(owner.toString());
        if (had) {
            Files.delete(claim);
        }
        removeEmptyFolders();
        return had;
    }

    /** The folder itself and the one that clusters of this machine share. */
    public void removeEmptyFolders() throws IOException {
        for (var empty : List.of(folder, folder.resolveSibling(""))) {
            try {
                Files.deleteIfExists(empty);
            } catch (FileSystemException e) {
                return; // others have claims, or the folder is a mount
            }
        }
    }

    /** Whether nobody has a range. */
    public boolean isEmpty() {
        var claims = folder.toFile().list();
        return claims == null || claims.length == 0;
    }

    private Path claim(Cidr range) {
        return folder.resolve(range.first().toString());
    }
}
