package dev.kaptan.agent.config;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import java.nio.file.Path;

/**
 * Settings for CSI drivers.
 *
 * @param kubeletDir directory that this node's Pods see as {@code /var/lib/kubelet}; defaults to
 *     {@code kubelet} in the agent's data directory. Drivers that work in the host's mount
 *     namespace, for example through {@code nsenter}, need {@code /var/lib/kubelet} itself, which
 *     only one node per host can use
 */
@ConfigurationProperties("kaptan.agent.csi")
public record CsiProperties(@Nullable Path kubeletDir) {}
