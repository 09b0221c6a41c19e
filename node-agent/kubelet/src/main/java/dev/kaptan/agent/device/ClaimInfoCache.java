package dev.kaptan.agent.device;

import dev.kaptan.service.DurableFiles;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The state of all ResourceClaims in use on this node, checkpointed in one file per claim to
 * survive agent restarts.
 */
final class ClaimInfoCache {
    private static final Logger LOG = LoggerFactory.getLogger(ClaimInfoCache.class);
    private static final String FILE_SUFFIX = ".json";

    private final Path directory;
    private final Map<String, ClaimInfo> all = new ConcurrentHashMap<>();

    /** Loads the checkpoints that were written before the agent restarted. */
    ClaimInfoCache(Path directory) {
        this.directory = directory;
        if (Files.isDirectory(directory)) {
            try (var files = Files.list(directory)) {
                files.filter(file -> file.toString().endsWith(FILE_SUFFIX)).forEach(this::read);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void read(Path file) {
        try {
            var claimInfo = JsonMapper.shared().readValue(Files.readString(file), ClaimInfo.class);
            all.put(claimInfo.key(), claimInfo);
        } catch (IOException | JacksonException damaged) {
            LOG.error(
                    "{} cannot be read: no driver will be asked to undo what it did for that"
                            + " claim. {}",
                    file,
                    damaged.getMessage());
        }
    }

    @Nullable ClaimInfo find(String key) {
        return all.get(key);
    }

    List<ClaimInfo> all() {
        return List.copyOf(all.values());
    }

    List<ClaimInfo> of(String pod) {
        return all.values().stream().filter(claimInfo -> claimInfo.isUsedBy(pod)).toList();
    }

    void write(ClaimInfo claimInfo) throws IOException {
        DurableFiles.write(file(claimInfo), JsonMapper.shared().writeValueAsString(claimInfo));
        all.put(claimInfo.key(), claimInfo);
    }

    void remove(ClaimInfo claimInfo) throws IOException {
        DurableFiles.delete(file(claimInfo));
        all.remove(claimInfo.key());
    }

    private Path file(ClaimInfo claimInfo) {
        return directory.resolve(claimInfo.uid() + FILE_SUFFIX);
    }
}
