package dev.kaptan.agent.boot.config;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import java.nio.file.Path;
import java.util.List;

/**
 * Settings for devices of ResourceClaims.
 *
 * @param cdiSpecDirs directories with CDI specifications, for engines that do not read them
 *     themselves; a later one wins over an earlier one. {@code /etc/cdi} and {@code /var/run/cdi}
 *     if absent
 */
@ConfigurationProperties("kaptan.agent.devices")
public record DeviceProperties(@Nullable List<Path> cdiSpecDirs) {

    /** Those of every engine that reads specifications itself, unless others are set. */
    public List<Path> specifications() {
        return cdiSpecDirs == null
                ? List.of(Path.of("/etc/cdi"), Path.of("/var/run/cdi"))
                : cdiSpecDirs;
    }
}
