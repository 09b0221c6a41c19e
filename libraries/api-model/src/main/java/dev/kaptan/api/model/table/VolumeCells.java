package dev.kaptan.api.model.table;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Computes the Table cells of PersistentVolumes, their claims and other storage kinds. */
final class VolumeCells {

    private static final String IS_DEFAULT = "storageclass.kubernetes.io/is-default-class";
    private static final String LEGACY_CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";

    /** Each access mode with its abbreviation, in the order in which upstream prints them. */
    private static final List<List<String>> MODES =
            List.of(
                    List.of("ReadWriteOnce", "RWO"),
                    List.of("ReadOnlyMany", "ROX"),
                    List.of("ReadWriteMany", "RWX"),
                    List.of("ReadWriteOncePod", "RWOP"));

    static final Map<String, CellFunction> ALL =
            Map.ofEntries(
                    Map.entry("volumePhase", CellFunction.text(VolumeCells::phase)),
                    Map.entry(
                            "volumeAccessModes",
                            CellFunction.text(
                                    volume -> modes(Json.at(volume, "spec", "accessModes")))),
                    Map.entry("volumeClaim", CellFunction.text(VolumeCells::claim)),
                    Map.entry("storageClassName", CellFunction.text(VolumeCells::storageClass)),
                    Map.entry(
                            "claimCapacity",
                            CellFunction.text(claim ->
                                    isBound(claim)
                                            ? Json.at(claim, "status", "capacity", "storage")
                                                    .asString("0")
                                            : "")),
                    Map.entry(
                            "claimAccessModes",
                            CellFunction.text(claim ->
                                    isBound(claim)
                                            ? modes(Json.at(claim, "status", "accessModes"))
                                            : "")),
                    Map.entry("storageClassTitle", CellFunction.text(VolumeCells::title)),
                    Map.entry("driverTokens", CellFunction.text(VolumeCells::tokens)),
                    Map.entry(
                            "driverModes",
                            CellFunction.text(driver ->
                                    CellFunction.orElse(
                                            texts(Json.at(driver, "spec", "volumeLifecycleModes")),
                                            CellFunction.NONE))),
                    Map.entry(
                            "nodeDrivers",
                            CellFunction.number(node -> Json.at(node, "spec", "drivers").size())));

    private VolumeCells() {}

    private static String phase(ObjectNode object) {
        boolean deleted = !Json.text(object, "metadata", "deletionTimestamp").isEmpty();
        return deleted ? "Terminating" : Json.text(object, "status", "phase");
    }

    private static String modes(JsonNode modes) {
        List<String> found = modes.valueStream().map(mode -> mode.asString("")).toList();
        return MODES.stream()
                .filter(mode -> found.contains(mode.getFirst()))
                .map(List::getLast)
                .collect(Collectors.joining(","));
    }

    private static String claim(ObjectNode volume) {
        JsonNode claim = Json.at(volume, "spec", "claimRef");
        return claim.isMissingNode()
                ? ""
                : Json.text(claim, "namespace") + "/" + Json.text(claim, "name");
    }

    private static String storageClass(ObjectNode object) {
        return CellFunction.orElse(
                Json.text(object, "metadata", "annotations", LEGACY_CLASS_ANNOTATION),
                Json.text(object, "spec", "storageClassName"));
    }

    private static boolean isBound(ObjectNode claim) {
        return !Json.text(claim, "spec", "volumeName").isEmpty();
    }

    private static String title(ObjectNode storageClass) {
        boolean usual =
                Json.text(storageClass, "metadata", "annotations", IS_DEFAULT).equals("true");
        return Json.text(storageClass, "metadata", "name") + (usual ? " (default)" : "");
    }

    private static String tokens(ObjectNode driver) {
        List<ObjectNode> requests = Json.objectsAt(driver, "spec", "tokenRequests");
        return requests.isEmpty()
                ? "<unset>"
                : requests.stream()
                        .map(request -> request.path("audience").asString(""))
                        .collect(Collectors.joining(","));
    }

    private static String texts(JsonNode array) {
        return array.valueStream().map(each -> each.asString("")).collect(Collectors.joining(","));
    }
}
