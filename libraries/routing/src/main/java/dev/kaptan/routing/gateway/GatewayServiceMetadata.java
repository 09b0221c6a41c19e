package dev.kaptan.routing.gateway;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * Defines the name and labels of the Service that provides a Gateway's address. The Gateway
 * controller creates this Service. Nodes ignore Gateways that have none.
 */
public final class GatewayServiceMetadata {

    private static final String MANAGED_BY_LABEL = "app.kubernetes.io/managed-by";
    private static final String MANAGED_BY_VALUE = "kaptan-gateway";
    private static final String PREFIX = "gateway-";
    private static final int MAX_NAME_LENGTH = 63;
    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?");

    private GatewayServiceMetadata() {}

    /**
     * Returns the key of the Gateway's Service. The Gateway's name is hashed if it contains dots or
     * is too long for a Service name.
     */
    public static ObjectKey keyOf(Gateway gateway) {
        var name = gateway.getMetadata().getName();
        var plain = PREFIX + name;
        boolean usable = plain.length() <= MAX_NAME_LENGTH && LABEL.matcher(name).matches();
        return new ObjectKey(
                gateway.getMetadata().getNamespace(),
                usable ? plain : PREFIX + "%08x".formatted(name.hashCode()));
    }

    /**
     * Returns the labels defined by GEP-1762 and the label by which {@link #ownerOf} recognizes the
     * Service.
     */
    public static Map<String, String> labelsOf(Gateway gateway) {
        var name = gateway.getMetadata().getName();
        return name.length() > MAX_NAME_LENGTH
                ? Map.of(MANAGED_BY_LABEL, MANAGED_BY_VALUE)
                : Map.of(
                        MANAGED_BY_LABEL,
                        MANAGED_BY_VALUE,
                        "gateway.networking.k8s.io/gateway-name",
                        name);
    }

    /** Returns the UID of the Gateway that owns a Service, or null for other Services. */
    public static @Nullable String ownerOf(Service service) {
        var labels = service.getMetadata().getLabels();
        var owner = OwnerReferences.controllerOf(service);
        return labels != null
                        && MANAGED_BY_VALUE.equals(labels.get(MANAGED_BY_LABEL))
                        && owner != null
                        && owner.getKind().equals("Gateway")
                ? owner.getUid()
                : null;
    }
}
