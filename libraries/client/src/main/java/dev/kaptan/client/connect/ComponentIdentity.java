package dev.kaptan.client.connect;

import java.util.Objects;

/**
 * Identifies a Kaptan component to the API server. Each component declares one as a bean.
 *
 * @param name the name in the User-Agent and in managedFields, which is that of upstream's program,
 *     such as {@code kube-scheduler}
 * @param eventSource the source of Events, using upstream's name, such as {@code default-scheduler}
 * @param host the node name in Events, or "" for a control plane component
 */
public record ComponentIdentity(String name, String eventSource, String host) {
    public ComponentIdentity {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(eventSource, "eventSource");
        Objects.requireNonNull(host, "host");
    }
}
