package dev.kaptan.api.model.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.GoldenFiles;
import dev.kaptan.api.model.builtin.BuiltInKinds;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

class OpenApiDocumentBuilderTest {

    private final OpenApiDocumentBuilder documents =
            new OpenApiDocumentBuilder(BuiltInKinds.kinds(), "v1.36.0");

    @Test
    void matchesTheGoldenFileForASmallGroup() throws IOException {
        GoldenFiles.check(
                "openapi/v3-coordination.json",
                FragmentJoiner.tree(documents.v3("apis/coordination.k8s.io/v1")).toPrettyString());
    }

    @Test
    void everyReferenceHasATarget() {
        assertThat(dangling(FragmentJoiner.tree(documents.v2()), "/definitions/")).isEmpty();
        for (String path : documents.v3Paths()) {
            assertThat(dangling(FragmentJoiner.tree(documents.v3(path)), "/components/schemas/"))
                    .as(path)
                    .isEmpty();
        }
    }

    /** These types have {@code +default} markers in Kubernetes 1.36. */
    @Test
    void onlyV3HasDefaultsAndOnlyThoseOfUpstream() {
        var types = new HashSet<String>();
        for (String path : documents.v3Paths()) {
            types.addAll(
                    withDefaults(
                            FragmentJoiner.tree(documents.v3(path)).at("/components/schemas")));
        }
        assertThat(types)
                .containsExactlyInAnyOrder(
                        "AzureDiskVolumeSource",
                        "ContainerPort",
                        "DeviceToleration",
                        "FileKeySelector",
                        "GRPCAction",
                        "ISCSIPersistentVolumeSource",
                        "ISCSIVolumeSource",
                        "PodCertificateRequestSpec",
                        "RBDPersistentVolumeSource",
                        "RBDVolumeSource",
                        "ReplicationControllerSpec",
                        "ScaleIOPersistentVolumeSource",
                        "ScaleIOVolumeSource",
                        "ServicePort");
        var v2 = FragmentJoiner.tree(documents.v2());
        assertThat(withDefaults(v2.path("definitions"))).isEmpty();
        assertThat(v2.toString()).doesNotContain("x-kaptan");
    }

    private static List<String> withDefaults(JsonNode schemas) {
        return schemas.propertyStream()
                .filter(each ->
                        each.getValue()
                                .path("properties")
                                .valueStream()
                                .anyMatch(field -> field.has("default")))
                .map(each -> each.getKey().replaceAll(".*\\.", ""))
                .toList();
    }

    @Test
    void theDocumentForGeneratorsDescribesWhatIsSentAndReceived() {
        var document = FragmentJoiner.tree(documents.forGenerators(null));
        var schemas = document.at("/components/schemas");
        var deployment =
                document.path("paths")
                        .path("/apis/apps/v1/namespaces/{namespace}/deployments/{name}");

        assertThat(dangling(document, "/components/schemas/")).isEmpty();
        assertThat(withDefaults(schemas)).isEmpty();
        assertThat(deployment.findValues("uniqueItems")).isEmpty();
        assertThat(
                        schemas.path("io.k8s.api.core.v1.LimitRangeItem")
                                .path("properties")
                                .propertyNames())
                .contains("default");
        assertThat(schemas.path("io.k8s.apimachinery.pkg.util.intstr.IntOrString").propertyNames())
                .containsExactly("description");
        assertThat(schemas.path("io.k8s.apimachinery.pkg.apis.meta.v1.MicroTime").propertyNames())
                .containsExactly("description", "type");
        assertThat(deployment.at("/put/requestBody/content").propertyNames())
                .containsExactly("application/json");
        assertThat(deployment.at("/patch/requestBody/content").propertyNames())
                .hasSize(4)
                .startsWith("application/merge-patch+json");
        assertThat(deployment.at("/delete/responses/200/content/application~1json/schema"))
                .hasToString("{\"type\":\"object\"}");
        assertThat(document.at("/components/securitySchemes/BearerToken/scheme").asString())
                .isEqualTo("bearer");
    }

    @Test
    void operationIdsAreUnique() {
        List<String> ids = new ArrayList<>();
        for (JsonNode path : FragmentJoiner.tree(documents.v2()).path("paths")) {
            path.forEach(operation -> {
                if (operation.has("operationId")) {
                    ids.add(operation.path("operationId").asString());
                }
            });
        }
        assertThat(ids).doesNotHaveDuplicates().contains("listCoreV1PodForAllNamespaces");
    }

    @Test
    void containersDeclareTheirMergeStrategy() {
        JsonNode containers =
                FragmentJoiner.tree(documents.v2())
                        .at("/definitions/io.k8s.api.core.v1.PodSpec/properties/containers");
        assertThat(containers.path("x-kubernetes-patch-merge-key").asString()).isEqualTo("name");
        assertThat(containers.path("x-kubernetes-list-type").asString()).isEqualTo("map");
    }

    /**
     * {@code kubectl explain} shows the descriptions, including those of fields that refer to
     * another type. Upstream has none for the fields of these three types either.
     */
    @Test
    void fieldsAreDescribed() {
        var silent = new ArrayList<String>();
        FragmentJoiner.tree(documents.v2())
                .path("definitions")
                .forEachEntry((type, schema) ->
                        schema.path("properties")
                                .forEachEntry((name, field) -> {
                                    if (field.path("description").asString("").isEmpty()) {
                                        silent.add(type + "." + name);
                                    }
                                }));
        assertThat(silent)
                .allMatch(field ->
                        field.matches(
                                ".*\\.(JSONSchemaProps|ExternalDocumentation|WatchEvent)\\.[^.]+"));
    }

    @Test
    void everyTopLevelDefinitionNamesItsKind() {
        JsonNode kind =
                FragmentJoiner.tree(documents.v2())
                        .at(
                                "/definitions/io.k8s.api.apps.v1.Deployment/x-kubernetes-group-version-kind/0");
        assertThat(kind)
                .hasToString("{\"group\":\"apps\",\"kind\":\"Deployment\",\"version\":\"v1\"}");
    }

    @Test
    void rejectsPathsThatServeNoKind() {
        assertThatThrownBy(() -> documents.v3("apis/none/v1"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    private static List<String> dangling(ObjectNode document, String prefix) {
        var names = new HashSet<String>();
        document.at(prefix.substring(0, prefix.length() - 1)).propertyNames().forEach(names::add);
        assertThat(names).isNotEmpty();
        return document.findValues("$ref").stream()
                .filter(JsonNode::isString) // JSONSchemaProps has a property of that name.
                .map(JsonNode::asString)
                .filter(ref -> !names.contains(ref.substring(1 + prefix.length())))
                .toList();
    }
}
