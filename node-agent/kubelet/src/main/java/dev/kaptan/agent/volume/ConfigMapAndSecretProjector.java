package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.reference.PodConfigException;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KeyToPath;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Renders the ConfigMaps and Secrets of one namespace as files. */
record ConfigMapAndSecretProjector(ConfigMapAndSecretSource configSource, String namespace) {

    /**
     * The keys of a ConfigMap or Secret that a volume projects.
     *
     * @param items the projected keys; empty for all
     * @param optional whether the object and keys may be missing
     * @param mode the default file mode, for items that set none
     */
    record KeySelection(
            String name, @Nullable List<KeyToPath> items, @Nullable Boolean optional, int mode) {

        boolean mustExist() {
            return !Boolean.TRUE.equals(optional);
        }
    }

    List<VolumeFile> configMap(KeySelection selection) {
        var found = configSource.configMap(namespace, selection.name());
        require(found, "configmap", selection);
        return files(
                found == null ? Map.of() : bytes(found),
                selection,
                "configmap references non-existent config key: ");
    }

    List<VolumeFile> secret(KeySelection selection) {
        var found = configSource.secret(namespace, selection.name());
        require(found, "secret", selection);
        var data = new TreeMap<String, byte[]>();
        if (found != null && found.getData() != null) {
            found.getData().forEach((key, value) -> data.put(key, decode(value)));
        }
        return files(data, selection, "references non-existent secret key: ");
    }

    String configMapVersion(String name) {
        return version(configSource.configMap(namespace, name));
    }

    String secretVersion(String name) {
        return version(configSource.secret(namespace, name));
    }

    private static String version(@Nullable HasMetadata object) {
        return object == null ? "" : object.getMetadata().getResourceVersion();
    }

    private static void require(@Nullable HasMetadata found, String kind, KeySelection selection) {
        if (found == null && selection.mustExist()) {
            throw PodConfigException.notFound(kind, selection.name());
        }
    }

    private static Map<String, byte[]> bytes(ConfigMap map) {
        var data = new TreeMap<String, byte[]>();
        if (map.getData() != null) {
            map.getData()
                    .forEach((key, text) -> data.put(key, text.getBytes(StandardCharsets.UTF_8)));
        }
        if (map.getBinaryData() != null) {
            map.getBinaryData().forEach((key, value) -> data.put(key, decode(value)));
        }
        return data;
    }

    private static List<VolumeFile> files(
            Map<String, byte[]> data, KeySelection selection, String missingKey) {
        var items = selection.items();
        if (items == null || items.isEmpty()) {
            return data.entrySet().stream()
                    .map(entry ->
                            new VolumeFile(entry.getKey(), entry.getValue(), selection.mode()))
                    .toList();
        }
        var files = new ArrayList<VolumeFile>();
        for (var item : items) {
            var content = data.get(item.getKey());
            if (content != null) {
                int mode = item.getMode() == null ? selection.mode() : item.getMode();
                files.add(new VolumeFile(item.getPath(), content, mode));
            } else if (selection.mustExist()) {
                throw PodConfigException.of(missingKey + item.getKey());
            }
        }
        return files;
    }

    private static byte[] decode(String base64) {
        return Base64.getDecoder().decode(base64);
    }
}
