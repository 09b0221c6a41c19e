package dev.kaptan.cli.pki;

import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The {@code EncryptionConfiguration} file with a cluster's keys, mode 0600. Writes are atomic and
 * durable, so no object is encrypted with a key that is not on disk yet.
 */
public record EncryptionKeyFile(Path path) {

    /** Creates the file with an initial key if it does not exist. */
    void ensure(Instant now) throws IOException {
        if (!Files.exists(path)) {
            PemFiles.writeDurably(path, EncryptionConfigEditor.initialConfig(now));
        }
    }

    public String text() throws IOException {
        return Files.readString(path);
    }

    /**
     * Applies a change to the file's text. YAML comments are lost.
     *
     * @param copies other files that receive the same content
     */
    public void change(UnaryOperator<String> change, List<Path> copies) throws IOException {
        String changed = change.apply(text());
        PemFiles.writeDurably(path.toAbsolutePath(), changed);
        for (Path copy : copies) {
            PemFiles.writeDurably(copy.toAbsolutePath(), changed);
        }
    }
}
