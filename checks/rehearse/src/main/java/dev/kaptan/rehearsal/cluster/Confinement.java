package dev.kaptan.rehearsal.cluster;

import dev.kaptan.api.engine.admission.podsecurity.PodSecurityConfig;
import dev.kaptan.api.engine.admission.podsecurity.PodSecurityEvaluator;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.rehearsal.judge.PodReferences;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Keeps real Pods from the host, whichever client creates them. A Pod that needs the host gets a
 * scheduling gate, and every PersistentVolume becomes a directory of the node. Validation checks
 * both again, because a chart's admission policy may change an object after this plugin.
 */
record Confinement(Path volumes, boolean hostAccess)
        implements MutatingAdmissionPlugin, ValidatingAdmissionPlugin {

    private static final String GATE = "kaptan.dev/left-out";

    private static final PodSecurityEvaluator SECURITY =
            new PodSecurityEvaluator(PodSecurityConfig.PRIVILEGED);
    private static final JsonNode BASELINE =
            Json.object().put("pod-security.kubernetes.io/enforce", "baseline");

    /** The fields of a Pod's volume that need neither the host nor a driver. */
    private static final Set<String> OWN_VOLUMES =
            Set.of(
                    "name",
                    "configMap",
                    "downwardAPI",
                    "emptyDir",
                    "ephemeral",
                    "image",
                    "persistentVolumeClaim",
                    "projected",
                    "secret");

    /** The fields of a PersistentVolume that do not say where its data is. */
    private static final List<String> NO_SOURCE =
            List.of(
                    "accessModes",
                    "capacity",
                    "claimRef",
                    "nodeAffinity",
                    "persistentVolumeReclaimPolicy",
                    "storageClassName",
                    "volumeAttributesClassName",
                    "volumeMode");

    /** Returns whether a Pod never runs, because it needs the host. */
    static boolean isHeld(JsonNode pod) {
        return Json.at(pod, "spec", "schedulingGates")
                .valueStream()
                .anyMatch(each -> Json.text(each, "name").equals(GATE));
    }

    /** Returns what a Pod needs of the host; empty if nothing. */
    static String needsOf(ObjectNode pod) {
        var copy = pod.deepCopy();
        // The ports of the node are not those of the host.
        PodReferences.containers(copy.path("spec"))
                .forEach(each -> ((ObjectNode) each).remove("ports"));
        var violations = SECURITY.pod("", BASELINE, "", copy).rejection();
        return !violations.isEmpty()
                ? violations.substring(violations.indexOf(": ") + 2)
                : Json.at(pod, "spec", "volumes")
                        .valueStream()
                        .flatMap(each -> each.propertyNames().stream())
                        .filter(type -> !OWN_VOLUMES.contains(type))
                        .map(type -> type + " volumes")
                        .distinct()
                        .collect(Collectors.joining(", "));
    }

    private boolean mayRun(ObjectNode pod) {
        return hostAccess || needsOf(pod).isEmpty();
    }

    @Override
    public void mutate(AdmissionRequest request) {
        var object = request.object();
        if (object != null && request.isFor("", "pods") && !mayRun(object)) {
            var spec = Json.ensureObject(object, "spec");
            if (request.operation() == AdmissionRequest.Operation.CREATE && !isHeld(object)) {
                spec.remove("nodeName");
                spec.withArrayProperty("schedulingGates").addObject().put("name", GATE);
            }
        } else if (object != null && request.isFor("", "persistentvolumes") && !isOwn(object)) {
            // Another source gives another path, so that the server still refuses such a change.
            var key = request.name() + " " + sourceOf(object, request.oldObject()).hashCode();
            var directory =
                    volumes.resolve(
                            UUID.nameUUIDFromBytes(Json.bytes(Json.array().add(key))).toString());
            Json.ensureObject(object, "spec")
                    .retain(NO_SOURCE)
                    .putObject("hostPath")
                    .put("path", directory.toString())
                    .put("type", "");
            if (!request.dryRun()) {
                create(directory);
            }
        }
    }

    /** An apply adds its source to the one that this plugin has stored. */
    private static JsonNode sourceOf(ObjectNode volume, @Nullable ObjectNode old) {
        var source = Json.ensureObject(volume.deepCopy(), "spec").without(NO_SOURCE);
        if (old != null && source.path("hostPath").equals(Json.at(old, "spec", "hostPath"))) {
            source.remove("hostPath");
        }
        return source.without("mountOptions");
    }

    private static void create(Path directory) {
        try {
            Files.setPosixFilePermissions(
                    Files.createDirectories(directory),
                    PosixFilePermissions.fromString("rwxrwxrwx"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the directory of a PersistentVolume that this plugin has admitted. */
    static String pathOf(JsonNode volume) {
        return Json.text(
                volume, "spec", volume.path("spec").has("local") ? "local" : "hostPath", "path");
    }

    private boolean isOwn(ObjectNode volume) {
        var path = pathOf(volume);
        var prefix = volumes + "/";
        return sourceOf(volume, null).size() == 1
                && !volume.path("spec").has("mountOptions")
                && path.startsWith(prefix)
                && path.substring(prefix.length()).matches("\\w[\\w-]*");
    }

    @Override
    public void validate(AdmissionRequest request) {
        var object = request.object();
        if (object == null || !request.resource().group().isEmpty()) {
            return;
        }
        if (request.resource().resource().equals("pods") && !isHeld(object) && !mayRun(object)) {
            throw request.forbidden("it needs --allow host for " + needsOf(object));
        }
        if (request.isFor("", "persistentvolumes") && !isOwn(object)) {
            throw request.forbidden("a rehearsal has only volumes of its own");
        }
    }

    /** Returns the patch with which a held Pod counts as ready, or as complete. */
    static ObjectNode successOf(ObjectNode pod) {
        boolean lasting = Json.text(pod, "spec", "restartPolicy").equals("Always");
        var patch = Json.object();
        patch.putObject("status")
                .put("phase", lasting ? "Running" : "Succeeded")
                .putArray("conditions")
                .addObject()
                .put("type", "Ready")
                .put("status", lasting ? "True" : "False")
                .put("lastTransitionTime", Json.text(pod, "metadata", "creationTimestamp"));
        return patch;
    }
}
