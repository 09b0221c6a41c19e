package dev.kaptan.agent.boot.config;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import java.nio.file.Path;

/**
 * Settings for CSI drivers.
 *
 * @param kubeletDir what Pods of this node see as {@code /var/lib/kubelet}; {@code kubelet} in the
 *     agent's data directory if absent. Drivers that work in the host's own view of its files, such
 *     as those that call {@code nsenter}, need {@code /var/lib/kubelet} itself, which only one node
 *     of a machine can have
 */
@ConfigurationProperties("kaptan.agent.csi")
public record CsiProperties(@Nullable Path kubeletDir) {}
