package dev.kaptan.cli.pki;

import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Upstream's {@code EncryptionConfiguration} with the keys of a cluster, 0600. Readers see the old
 * or the new file, never half of one, and no object is encrypted with a key that is not on the disk
 * yet.
 */
public record EncryptionKeyFile(Path path) {

    /** Makes the file with a first key, if there is none. */
    void ensure(Instant now) throws IOException {
        if (!Files.exists(path)) {
            PemFiles.writeThrough(path, EncryptionConfigEditor.first(now));
        }
    }

    public String text() throws IOException {
        return Files.readString(path);
    }

    /**
     * Changes the file; comments in it are lost.
     *
     * @param copies files that shall say the same afterwards
     */
    public void change(UnaryOperator<String> change, List<Path> copies) throws IOException {
        String changed = change.apply(text());
        PemFiles.writeThrough(path.toAbsolutePath(), changed);
        for (Path copy : copies) {
            PemFiles.writeThrough(copy.toAbsolutePath(), changed);
        }
    }
}
