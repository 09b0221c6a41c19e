package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.model.kind.StorageConversion;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Converts between one served version of a custom resource and any version that it is stored in.
 *
 * @param served the served {@code apiVersion}
 */
record CustomResourceStorageConversion(CrdVersions versions, String served)
        implements StorageConversion {

    @Override
    public String group() {
        return versions.group();
    }

    @Override
    public String version() {
        return versions.storage().substring(versions.storage().indexOf('/') + 1);
    }

    @Override
    public ObjectNode fromStored(ObjectNode stored) {
        return versions.convert(stored, served);
    }

    @Override
    public List<ObjectNode> fromStored(List<ObjectNode> stored) {
        return versions.convert(stored, served);
    }

    @Override
    public ObjectNode toStored(ObjectNode object) {
        return versions.convert(object, versions.storage());
    }

    @Override
    public boolean lacks(String apiVersion) {
        return !versions.rules().containsKey(apiVersion);
    }

    @Override
    public boolean isLossy() {
        return !served.equals(versions.storage());
    }
}
