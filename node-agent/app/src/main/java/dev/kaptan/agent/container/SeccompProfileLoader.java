package dev.kaptan.agent.container;

import dev.kaptan.agent.reference.PodConfigException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The seccomp profiles that the node's owner has put into a folder, for Pods to choose from.
 *
 * @param folder the kubelet's {@code seccomp} in its data directory
 */
public record SeccompProfileLoader(Path folder) {
    /** Far more than any list of system calls needs. */
    private static final int LONGEST = 1 << 20;

    /**
     * The JSON text of a profile.
     * @param name path of the file, relative to the folder
     * @throws PodConfigException if there is no such profile
     */
    String read(@Nullable String name) {
        var file = folder.resolve(name == null ? "" : name).normalize();
        if (name == null || name.isEmpty() || !file.startsWith(folder.normalize())) {
            throw PodConfigException.of(
                    "seccomp profile \"%s\" is not below %s".formatted(name, folder));
        }
        try (var in = Files.newInputStream(file)) {
            var text = in.readNBytes(LONGEST + 1);
            if (text.length > LONGEST) {
                throw failure(file, "it has more than a MiB");
            }
            return new String(text, StandardCharsets.UTF_8);
        } catch (NoSuchFileException missing) {
            throw failure(file, "no such file or directory");
        } catch (IOException e) {
            throw failure(file, String.valueOf(e.getMessage()));
        }
    }

    private static PodConfigException failure(Path file, String why) {
        return PodConfigException.of("cannot load seccomp profile \"%s\": %s".formatted(file, why));
    }
}
