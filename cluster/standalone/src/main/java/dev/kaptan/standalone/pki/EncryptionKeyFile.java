package dev.kaptan.standalone.pki;

import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The {@code EncryptionConfiguration} file with a cluster's keys, mode 0600. Writes are atomic and
 * durable, so no object is encrypted with a key that is not on disk yet.
 */
public record EncryptionKeyFile(Path path) {

    public String text() throws IOException {
        return FileLimit.SETTINGS.readString(path);
    }

    /**
     * Adds the keys of another configuration that stored values need. A missing file becomes a copy
     * of the other.
     *
     * @param needed key names as returned by {@link EncryptionConfigEditor#keyNameOf}
     */
    public void addKeysOf(String other, Set<String> needed) throws IOException {
        if (path.toFile().length() == 0) {
            DurableFiles.write(path, other);
        } else {
            change(own -> EncryptionConfigEditor.withKeysOf(own, other, needed), List.of());
        }
    }

    /**
     * Applies a change to the file's text. YAML comments are lost.
     *
     * @param copies other files that receive the same content
     */
    public void change(UnaryOperator<String> change, List<Path> copies) throws IOException {
        String changed = change.apply(text());
        DurableFiles.write(path, changed);
        for (Path copy : copies) {
            DurableFiles.write(copy, changed);
        }
    }
}
