package dev.kaptan.client.connect;

import dev.kaptan.api.model.release.KubernetesRelease;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.regex.Pattern;

/** Reads the API server's release from {@code /version} when it is first needed. Thread-safe. */
public final class ServerRelease {

    private static final Pattern MINOR = Pattern.compile("\"minor\"\\s*:\\s*\"(\\d{1,4})");

    private final KubernetesClient client;
    private volatile @Nullable Integer minor;

    public ServerRelease(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Returns the supported release that is closest to the server's, with its default gates.
     *
     * @throws KubernetesClientException if the request fails
     */
    public KubernetesRelease get() {
        var all = KubernetesRelease.ALL;
        return all.get(Math.clamp((long) minor() - all.getFirst().minor(), 0, all.size() - 1));
    }

    /**
     * Returns the minor version, such as 34. A server without that endpoint counts as newer than
     * any release.
     *
     * @throws KubernetesClientException if the request fails
     */
    public int minor() {
        Integer known = minor;
        if (known == null) {
            var found = MINOR.matcher(Objects.requireNonNullElse(client.raw("/version"), ""));
            known = found.find() ? Integer.parseInt(found.group(1)) : Integer.MAX_VALUE;
            minor = known;
        }
        return known;
    }
}
