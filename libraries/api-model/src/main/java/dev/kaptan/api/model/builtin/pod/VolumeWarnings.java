package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.builtin.claim.PersistentVolumeClaimValidation;
import dev.kaptan.api.model.builtin.claim.VolumeSourceValidation;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.GoStrings;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Produces upstream's warnings for one volume of a Pod. */
final class VolumeWarnings {
    private final Field volume;
    private final List<String> warnings = new ArrayList<>();

    /** The description of each file so far, by its path with a trailing slash. */
    private final TreeMap<String, String> files = new TreeMap<>();

    private VolumeWarnings(Field volume) {
        this.volume = volume;
    }

    static List<String> of(Field volume) {
        var found = new VolumeWarnings(volume);
        VolumeSourceValidation.warnings(volume).forEach(found.warnings::add);
        found.warnings.addAll(
                PersistentVolumeClaimValidation.warnings(
                        volume.get("ephemeral", "volumeClaimTemplate", "spec")));
        found.checkItems(volume, false);
        volume.get("projected", "sources").items().forEach(found::checkProjection);
        return found.warnings;
    }

    private void checkProjection(Field source) {
        if (source.isEmpty()) {
            warnings.add(
                    "volume \"%s\" (Projected) has no sources provided"
                            .formatted(volume.get("name").text()));
        }
        checkItems(source, true);
        checkFile(source.get("serviceAccountToken"), "ServiceAccountToken", true);
    }

    private void checkItems(Field owner, boolean isProjected) {
        checkFiles(
                owner.get("configMap"),
                "ConfigMap " + GoStrings.quote(owner.get("configMap", "name").text()),
                isProjected);
        checkFiles(
                owner.get("secret"),
                "Secret "
                        + GoStrings.quote(
                                owner.get("secret", isProjected ? "name" : "secretName").text()),
                isProjected);
        checkFiles(owner.get("downwardAPI"), "DownwardAPI", isProjected);
    }

    private void checkFiles(Field source, String origin, boolean isProjected) {
        source.get("items").items().forEach(item -> checkFile(item, origin, isProjected));
    }

    /** Warns if the file's path equals, contains or is below that of an earlier file. */
    private void checkFile(Field file, String origin, boolean isProjected) {
        String path = file.get("path").text().replaceFirst("(?<!/)/++$", "");
        if (path.isEmpty()) {
            return;
        }
        String description = GoStrings.quote(path) + (isProjected ? " (" + origin + ")" : "");
        String directory = path + "/";
        Stream.of(files.floorEntry(directory), files.higherEntry(directory))
                .filter(other ->
                        other != null
                                && (directory.startsWith(other.getKey())
                                        || other.getKey().startsWith(directory)))
                .forEach(other ->
                        warnings.add(
                                "volume \"%s\" (%s): overlapping paths: %s with %s"
                                        .formatted(
                                                volume.get("name").text(),
                                                isProjected ? "Projected" : origin,
                                                description,
                                                other.getValue())));
        files.putIfAbsent(directory, description);
    }
}
