package dev.kaptan.agent.cdi;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.service.FileErrors;
import dev.kaptan.service.FileLimit;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Reads the host's CDI specs from JSON or YAML files. The files are not cached, because drivers
 * create and delete them for individual Pods.
 */
public final class CdiSpecReader {
    private static final Logger LOG = LoggerFactory.getLogger(CdiSpecReader.class);

    private final List<Path> directories;

    /**
     * @param directories the CDI spec directories; later ones take precedence
     */
    public CdiSpecReader(List<Path> directories) {
        this.directories = List.copyOf(directories).reversed();
    }

    private record DeviceMatch(Path file, JsonNode spec, JsonNode device) {}

    /**
     * Returns a device's own container edits and the common edits of its CDI spec.
     *
     * @throws PodConfigException if the device is unknown or defined in two files of one directory
     */
    List<CdiContainerEdits> edits(String name) {
        var found = require(name);
        return List.of(
                CdiContainerEdits.of(name, found.device().path("containerEdits")),
                CdiContainerEdits.of(name, found.spec().path("containerEdits")));
    }

    /** Returns whether a known device adds a device file of its own. */
    boolean hasDeviceFile(String name) {
        return directories.stream()
                .flatMap(directory -> find(directory, name).stream())
                .anyMatch(found -> !found.device().at("/containerEdits/deviceNodes").isEmpty());
    }

    private DeviceMatch require(String name) {
        for (var directory : directories) {
            var deviceMatch = find(directory, name);
            if (deviceMatch.size() > 1) {
                throw PodConfigException.of(
                        "conflicting CDI device %s: %s and %s have it"
                                .formatted(
                                        name,
                                        deviceMatch.get(0).file(),
                                        deviceMatch.get(1).file()));
            }
            if (!deviceMatch.isEmpty()) {
                return deviceMatch.getFirst();
            }
        }
        throw PodConfigException.of("unresolvable CDI devices " + name);
    }

    private static List<DeviceMatch> find(Path directory, String name) {
        var all = new ArrayList<DeviceMatch>();
        for (var file : files(directory)) {
            var spec = read(file);
            for (var device : spec.path("devices")) {
                if (name.equals(spec.path("kind").asString("") + "=" + name(device))) {
                    all.add(new DeviceMatch(file, spec, device));
                }
            }
        }
        return all;
    }

    private static String name(JsonNode device) {
        return device.path("name").asString("");
    }

    private static List<Path> files(Path directory) {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (var files = Files.list(directory)) {
            return files.filter(file -> file.toString().matches(".*\\.(json|ya?ml)"))
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            LOG.warn(
                    "Cannot list CDI specifications in {}: {}",
                    directory,
                    FileErrors.message(unreadable));
            return List.of();
        }
    }

    /**
     * Parses a specification. A corrupt file is logged and treated as empty, so that other devices
     * still work.
     */
    private static JsonNode read(Path file) {
        try {
            return JsonMapper.shared()
                    .valueToTree(
                            ModelSerialization.SHARED.unmarshal(
                                    FileLimit.SETTINGS.readString(file), Map.class));
        } catch (IOException | RuntimeException damaged) {
            LOG.warn("{} is no CDI specification: {}", file, String.valueOf(damaged.getCause()));
            return MissingNode.getInstance();
        }
    }
}
