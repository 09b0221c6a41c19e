package dev.kaptan.api.model.builtin;

import dev.kaptan.api.model.builtin.device.ResourceV1beta1Conversion;
import dev.kaptan.api.model.kind.StorageConversion;

import tools.jackson.databind.node.ObjectNode;

/** Converts between a beta version and {@code v1}. In most, only the {@code apiVersion} differs. */
record BetaConversion(String group, String betaVersion) implements StorageConversion {

    @Override
    public String version() {
        return "v1";
    }

    @Override
    public ObjectNode fromStored(ObjectNode stored) {
        ObjectNode served = stored.deepCopy().put("apiVersion", group + "/" + betaVersion);
        if (hasOwnLayout()) {
            ResourceV1beta1Conversion.fromV1(served);
        }
        return served;
    }

    @Override
    public ObjectNode toStored(ObjectNode served) {
        ObjectNode stored = served.deepCopy().put("apiVersion", group + "/v1");
        if (hasOwnLayout()) {
            ResourceV1beta1Conversion.toV1(stored);
        }
        return stored;
    }

    private boolean hasOwnLayout() {
        return group.equals("resource.k8s.io") && betaVersion.equals("v1beta1");
    }
}
