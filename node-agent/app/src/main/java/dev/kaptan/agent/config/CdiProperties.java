package dev.kaptan.agent.config;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import java.nio.file.Path;
import java.util.List;

/**
 * Settings for devices of ResourceClaims.
 *
 * @param cdiSpecDirs directories with CDI specifications, for engines without native CDI support;
 *     later directories take precedence. Defaults to {@code /etc/cdi} and {@code /var/run/cdi}
 */
@ConfigurationProperties("kaptan.agent.devices")
public record CdiProperties(@Nullable List<Path> cdiSpecDirs) {

    /** Returns the configured CDI spec directories, or the standard ones if none are configured. */
    public List<Path> specifications() {
        return cdiSpecDirs == null
                ? List.of(Path.of("/etc/cdi"), Path.of("/var/run/cdi"))
                : cdiSpecDirs;
    }
}
