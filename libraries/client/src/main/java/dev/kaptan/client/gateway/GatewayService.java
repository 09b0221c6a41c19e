package dev.kaptan.client.gateway;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * The Service whose address a Gateway has. The controller makes it, and the hosts serve those
 * Gateways that have one.
 */
public final class GatewayService {

    private static final String MANAGER = "app.kubernetes.io/managed-by";
    private static final String OURS = "kaptan-gateway";
    private static final String PREFIX = "gateway-";
    private static final int LONGEST_NAME = 63;
    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?");

    private GatewayService() {}

    /** Names of Gateways may be longer than those of Services, and may have dots. */
    public static ObjectKey keyOf(Gateway gateway) {
        var name = gateway.getMetadata().getName();
        var plain = PREFIX + name;
        boolean usable = plain.length() <= LONGEST_NAME && LABEL.matcher(name).matches();
        return new ObjectKey(
                gateway.getMetadata().getNamespace(),
                usable ? plain : PREFIX + "%08x".formatted(name.hashCode()));
    }

    /** By GEP-1762, and by which {@link #ownerOf} knows it. */
    public static Map<String, String> labelsOf(Gateway gateway) {
        var name = gateway.getMetadata().getName();
        return name.length() > LONGEST_NAME
                ? Map.of(MANAGER, OURS)
                : Map.of(MANAGER, OURS, "gateway.networking.k8s.io/gateway-name", name);
    }

    /** The uid of the Gateway that a Service belongs to; null for other Services. */
    public static @Nullable String ownerOf(Service service) {
        var labels = service.getMetadata().getLabels();
        var owner = OwnerReferences.controllerOf(service);
        return labels != null
                        && OURS.equals(labels.get(MANAGER))
                        && owner != null
                        && owner.getKind().equals("Gateway")
                ? owner.getUid()
                : null;
    }
}
