package dev.kaptan.cli.clusterfile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.standalone.datadir.ClusterSetting;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

class ClusterSchemaTest {
    @Test
    void theSchemaIsCurrent() throws IOException {
        var schema =
                Json.object()
                        .put("$schema", "https://json-schema.org/draft/2020-12/schema")
                        .put("title", "Kaptan cluster file");
        schema.put("type", "object")
                .put("additionalProperties", false)
                .putArray("required")
                .add("apiVersion")
                .add("kind");
        var properties = schema.putObject("properties");
        properties.putObject("apiVersion").put("const", ClusterFile.API_VERSION);
        properties.putObject("kind").put("const", "Cluster");
        properties
                .putObject("name")
                .put("type", "string")
                .put("description", "Name of the cluster, when you run several");
        for (var setting : ClusterSetting.values()) {
            properties
                    .putObject(setting.key())
                    .put("description", setting.description() + ": " + setting.valueLabel())
                    .setAll(Yaml.parseObject(typeOf(setting).getBytes(StandardCharsets.UTF_8)));
        }
        var file = Path.of("../docs/reference/cluster.schema.json");
        if ("golden".equals(System.getProperty("kaptan.rewrite"))) {
            Files.writeString(file, schema.toPrettyString() + "\n");
        }
        assertThat(Json.parse(Files.readString(file)))
                .as("rewrite it with -Dkaptan.rewrite=golden")
                .isEqualTo(schema);
    }

    private static String typeOf(ClusterSetting setting) {
        return switch (setting) {
            case NODES ->
                    """
                    type: [integer, array]
                    items:
                      type: object
                      additionalProperties: false
                      properties:
                        name: {type: string}
                        labels: {type: object, additionalProperties: {type: string}}
                        taints: {type: array, items: {type: string}}
                        mounts: {type: array, items: {type: string}}
                    """;
            case SET -> "{type: object, propertyNames: {pattern: '^kaptan\\.'}}";
            case PORT, STATE_PORT, STATE_MEMBERS, LOCAL_REGISTRY -> "type: integer";
            case ALLOW_EXTERNAL_TRAFFIC -> "type: boolean";
            default ->
                    setting.separator() == null
                            ? "type: string"
                            : "{type: [string, array], items: {type: string}}";
        };
    }
}
