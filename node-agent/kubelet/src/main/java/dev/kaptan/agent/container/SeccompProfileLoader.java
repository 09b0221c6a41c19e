package dev.kaptan.agent.container;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.helpers.NodeMount;
import dev.kaptan.service.FileErrors;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/**
 * Loads the Localhost seccomp profiles that the node's administrator has installed.
 *
 * @param directory the {@code seccomp} directory in the kubelet's data directory
 * @param confinesByDefault whether a container without a profile gets the runtime's default
 * @param mounts the node's, of which those in {@link NodeMount#SECCOMP} add to the directory
 */
public record SeccompProfileLoader(
        Path directory, boolean confinesByDefault, List<NodeMount> mounts) {
    /** Size limit of a profile file, far above what real profiles need. */
    private static final int MAX_BYTES = 1 << 20;

    /**
     * Returns the JSON text of a profile.
     *
     * @param name path of the file, relative to the directory
     * @throws PodConfigException if there is no such profile
     */
    String read(@Nullable String name) {
        var file = directory.resolve(name == null ? "" : name).normalize();
        if (name == null || name.isEmpty() || !file.startsWith(directory.normalize())) {
            throw PodConfigException.of(
                    "seccomp profile \"%s\" is not below %s".formatted(name, directory));
        }
        var named = NodeMount.SECCOMP.resolve(directory.normalize().relativize(file));
        return read(
                mounts.stream()
                        .filter(each ->
                                each.nodePath().startsWith(NodeMount.SECCOMP)
                                        && named.startsWith(each.nodePath()))
                        .max(Comparator.comparing(NodeMount::nodePath))
                        .map(each -> each.hostPath().resolve(each.nodePath().relativize(named)))
                        .orElse(file));
    }

    private static String read(Path file) {
        try (var in = Files.newInputStream(file)) {
            var text = in.readNBytes(MAX_BYTES + 1);
            if (text.length > MAX_BYTES) {
                throw failure(file, "the file is larger than 1 MiB");
            }
            return new String(text, StandardCharsets.UTF_8);
        } catch (NoSuchFileException missing) {
            throw failure(file, "no such file or directory");
        } catch (IOException e) {
            throw failure(file, FileErrors.message(e));
        }
    }

    private static PodConfigException failure(Path file, String why) {
        return PodConfigException.of("cannot load seccomp profile \"%s\": %s".formatted(file, why));
    }
}
