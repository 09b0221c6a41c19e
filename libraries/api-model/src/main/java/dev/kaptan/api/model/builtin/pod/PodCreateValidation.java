package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Validates new Pods as upstream does. */
final class PodCreateValidation {
    private PodCreateValidation() {}

    static void validateCreate(Field pod) {
        Field spec = pod.get("spec");
        validateAnyWrite(pod);
        spec.get("ephemeralContainers").forbidIfSet("cannot be set on create");
        if (spec.get("schedulingGates").isSet()) {
            spec.get("nodeName")
                    .forbidIfSet("cannot be set until all schedulingGates have been cleared");
        }
        PodAnnotations.validateAgainstFields(pod.get("metadata", "annotations"), spec);
    }

    /** Applies the rules of Pod templates, and those that only Pods must meet. */
    static void validateAnyWrite(Field pod) {
        Field spec = pod.get("spec");
        PodAnnotations.validate(pod.get("metadata", "annotations"), spec);
        PodSpecValidation.validate(spec);
        for (Field container : Containers.of(spec)) {
            Field image = container.get("image");
            image.invalidIf(
                    !image.is(image.text().strip()),
                    "must not have leading or trailing whitespace");
        }
        validateVolumes(spec.get("volumes").items(), pod.get("metadata", "name").text());
    }

    private static void validateVolumes(List<Field> volumes, String podName) {
        Set<String> ephemeralClaims =
                volumes.stream()
                        .filter(volume -> volume.get("ephemeral").isSet())
                        .map(volume -> podName + "-" + volume.get("name").text())
                        .collect(Collectors.toSet());
        for (Field volume : volumes) {

            if (volume.get("ephemeral").isSet() && !podName.isEmpty()) {
                String claim = podName + "-" + volume.get("name").text();
                NameValidation.dnsSubdomain(claim)
                        .forEach(message ->
                                volume.get("name")
                                        .invalid("PVC name \"" + claim + "\": " + message));
            }
            Field claim = volume.get("persistentVolumeClaim", "claimName");
            claim.invalidIf(
                    ephemeralClaims.contains(claim.text()),
                    "must not reference a PVC that gets created for an ephemeral volume");
        }
    }
}
