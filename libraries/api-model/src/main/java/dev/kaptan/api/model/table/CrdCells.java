package dev.kaptan.api.model.table;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Map;
import java.util.stream.Collectors;

/** The Table cells of CustomResourceDefinitions. */
final class CrdCells {
    static final Map<String, CellFunction> ALL =
            Map.of(
                    "crdVersions", CellFunction.text(CrdCells::versions),
                    "crdShortNames",
                            CellFunction.text(crd ->
                                    String.join(
                                            ",", Json.strings(crd.at("/spec/names/shortNames")))),
                    "crdEstablished",
                            (crd, now) ->
                                    BooleanNode.valueOf(
                                            PodCells.conditionIsTrue(crd, "Established")));

    private CrdCells() {}

    private static String versions(ObjectNode crd) {
        return Json.objectsAt(crd, "spec", "versions").stream()
                .filter(version -> version.path("served").asBoolean(false))
                .map(version ->
                        Json.text(version, "name")
                                + (version.path("storage").asBoolean(false) ? "(storage)" : ""))
                .sorted()
                .collect(Collectors.joining(","));
    }
}
