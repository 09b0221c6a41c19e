package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.StorageConversion;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.function.Function;

/**
 * Converts between one served version of a custom resource and any version that it is stored in.
 *
 * @param served the served {@code apiVersion}
 * @param kinds returns the kind of any version of the CRD
 */
record CustomResourceStorageConversion(
        CrdVersions versions, String served, Function<String, Kind> kinds)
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

    @Override
    public @Nullable Kind unserved(String apiVersion) {
        return lacks(apiVersion) ? null : kinds.apply(apiVersion);
    }
}
