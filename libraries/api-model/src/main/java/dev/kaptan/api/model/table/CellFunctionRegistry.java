package dev.kaptan.api.model.table;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.JsonNodeFactory;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Table cell functions that column declarations refer to by name. */
final class CellFunctionRegistry {

    private static final Map<String, CellFunction> GENERAL =
            Map.of(
                    "age",
                    (object, now) ->
                            JsonNodeFactory.instance.stringNode(
                                    HumanDuration.since(
                                            Json.text(object, "metadata", "creationTimestamp"),
                                            now)),
                    "createdAt",
                    CellFunction.text(object -> Json.text(object, "metadata", "creationTimestamp")),
                    "configMapData",
                    CellFunction.number(
                            map -> map.path("data").size() + map.path("binaryData").size()),
                    "secretData",
                    CellFunction.number(secret -> secret.path("data").size()),
                    "serviceAccountSecrets",
                    CellFunction.number(account -> account.path("secrets").size()));

    private static final Map<String, CellFunction> ALL =
            Stream.of(
                            GENERAL,
                            ApiServiceCells.ALL,
                            CrdCells.ALL,
                            PodCells.ALL,
                            WorkloadCells.ALL,
                            JobCells.ALL,
                            VolumeCells.ALL,
                            AutoscalerCells.ALL,
                            NetworkCells.ALL,
                            PolicyAndMiscCells.ALL,
                            ServiceCells.ALL,
                            NodeCells.ALL,
                            ComponentStatusCells.ALL,
                            EventCells.ALL,
                            RoleBindingCells.ALL)
                    .flatMap(cells -> cells.entrySet().stream())
                    .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    private CellFunctionRegistry() {}

    /**
     * Returns the cell function with this name.
     *
     * @throws IllegalArgumentException if there is none
     */
    static CellFunction named(String name) {
        CellFunction cell = ALL.get(name);
        if (cell == null) {
            throw new IllegalArgumentException("no computed column is named " + name);
        }
        return cell;
    }
}
