package dev.kaptan.controller.defaults;

import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;

import org.jspecify.annotations.Nullable;

/** The ServiceAccount {@code default}, used by Pods that do not specify one. */
final class DefaultServiceAccount implements NamespaceDefaultObject<ServiceAccount> {

    @Override
    public String name() {
        return "default";
    }

    @Override
    public ServiceAccount desired(String namespace, @Nullable ServiceAccount present) {
        if (present != null) {
            return present;
        }
        return new ServiceAccountBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name())
                .endMetadata()
                .build();
    }
}
