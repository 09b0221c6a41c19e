package dev.kaptan.api.engine.storage.identity;

import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * What a cluster remembers of its store, as one line in a file outside the store.
 *
 * @param uid that of the Namespace {@code kube-system}, which every copy of the store keeps
 * @param revision one that the store has reached
 * @param location where it was then, such as its endpoints
 */
public record StoreIdentity(String uid, long revision, String location) {

    /** The usual name of the file. */
    public static final String FILE = "store-id";

    /** The storage key of the object with the UID. */
    public static final String KEY = "/registry/namespaces/kube-system";

    /**
     * Stands for a cluster that has run before it had this file. Any store with a cluster matches.
     */
    public static final StoreIdentity ANY_CLUSTER = new StoreIdentity("*", 0, "");

    private static final Pattern LINE = Pattern.compile("(\\S+) (\\d{1,18}) ?(.*)");

    /** Returns null if the file is missing or empty, so that any store is accepted. */
    public static @Nullable StoreIdentity read(Path file) throws IOException {
        var text = Files.exists(file) ? FileLimit.SETTINGS.readString(file).strip() : "";
        var parts = LINE.matcher(text);
        if (parts.matches()) {
            return new StoreIdentity(
                    parts.group(1), Long.parseLong(parts.group(2)), parts.group(3));
        }
        if (text.isEmpty()) {
            return null;
        }
        throw new IOException(
                file + " is damaged: empty it if the cluster still has its own store");
    }

    /** Returns whether a file is intact and has this UID. */
    public static boolean isRecorded(String uid, Path file) {
        try {
            var recorded = read(file);
            return recorded != null && recorded.uid.equals(uid);
        } catch (IOException damaged) {
            return false;
        }
    }

    /** Replaces the file. */
    public void write(Path file) throws IOException {
        DurableFiles.write(file, uid + " " + revision + " " + location + "\n");
    }

    /**
     * Returns why a store is not this one, as a clause about it, or null. An earlier revision in
     * the same place is a restore or a failover, and elsewhere the copy that a migration has left.
     *
     * @param found null for a store without a cluster
     */
    @Nullable String mismatch(@Nullable StoreIdentity found) {
        if (found == null) {
            return "is empty";
        }
        if (!equals(ANY_CLUSTER) && !uid.equals(found.uid)) {
            return "belongs to another cluster";
        }
        return found.revision < revision && !found.location.equals(location)
                ? "is an outdated copy, at revision %d instead of %d"
                        .formatted(found.revision, revision)
                : null;
    }
}
