package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.protobuf.ProtobufDecoder;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Tests responses to clients that prefer protobuf, as client-go components do. */
class ProtobufResponsesTest {

    private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
    private static final String PARTIAL = ";g=meta.k8s.io;v=v1;as=PartialObjectMetadata";
    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String CRON_TABS = "/apis/example.com/v1/namespaces/default/crontabs";
    private static final String CORE = "io.k8s.api.core.v1.";
    private static final String META = "io.k8s.apimachinery.pkg.apis.meta.v1.";

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = new TestServer();
        server.post(CONFIG_MAPS, configMap("first"));
        server.post(CONFIG_MAPS, configMap("second"));
        new TestCrds(server).serve(TestCrds.crd("crontabs"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String configMap(String name) {
        return """
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "%s"},
         "data": {"a": "ü", "empty": ""}, "binaryData": {"b": "AAE="}}
        """
                .formatted(name);
    }

    private static ApiResponse.Document get(String path, String accept) {
        return (ApiResponse.Document) server.send(call("GET", path, "").accepting(accept));
    }

    private static ObjectNode read(String definition, ApiResponse response) {
        var document = (ApiResponse.Document) response;
        assertThat(document.contentType()).isEqualTo(PROTOBUF);
        var out = new ByteArrayOutputStream();
        try {
            document.content().writeTo(out);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        assertThat(document.content().length()).isEqualTo(out.size());
        return ProtobufDecoder.read(definition, out.toByteArray());
    }

    @Test
    void anObjectIsTheSameAsInJson() {
        String path = CONFIG_MAPS + "/first";
        assertThat(read(CORE + "ConfigMap", get(path, PROTOBUF + ",application/json")))
                .isEqualTo(server.get(path));
    }

    @Test
    void aListIsTheSameAsInJson() {
        ObjectNode list = read(CORE + "ConfigMapList", get(CONFIG_MAPS + "?limit=1", PROTOBUF));
        // The server also writes in the background, and a continue token contains its creation
        // second.
        String revision = list.path("metadata").path("resourceVersion").asString();
        ObjectNode json =
                server.get(
                        CONFIG_MAPS
                                + "?limit=1&resourceVersionMatch=Exact&resourceVersion="
                                + revision);
        assertThat(followToken(list)).isNotEmpty().isEqualTo(followToken(json));
        json.path("items")
                .forEach(item -> ((ObjectNode) item).remove(List.of("apiVersion", "kind")));
        assertThat(list).isEqualTo(json);
        assertThat(list.path("items")).hasSize(1);
        assertThat(list.path("metadata").path("remainingItemCount").asInt()).isPositive();
    }

    /** Removes the continue token from a page and returns the items of the next page. */
    private static JsonNode followToken(ObjectNode page) {
        String token = page.withObjectProperty("metadata").remove("continue").asString();
        return server.get(CONFIG_MAPS + "?continue=" + token).path("items");
    }

    @Test
    void anEmptyListHasItsMetadata() {
        ObjectNode list =
                read(CORE + "SecretList", get("/api/v1/namespaces/default/secrets", PROTOBUF));
        assertThat(list.path("kind").asString()).isEqualTo("SecretList");
        assertThat(list.path("metadata").path("resourceVersion").asString()).isNotEmpty();
    }

    @Test
    void partialMetadataIsAvailableForCustomResources() {
        server.post(
                CRON_TABS,
                """
                {"apiVersion": "example.com/v1", "kind": "CronTab", "metadata": {"name": "nightly"},
                 "spec": {"replicas": 1}}
                """);
        ObjectNode nightly =
                read(
                        META + "PartialObjectMetadata",
                        get(CRON_TABS + "/nightly", PROTOBUF + PARTIAL));
        assertThat(nightly.path("kind").asString()).isEqualTo("PartialObjectMetadata");
        assertThat(nightly.path("metadata"))
                .isEqualTo(server.get(CRON_TABS + "/nightly").path("metadata"));
    }

    @Test
    void customResourcesFallBackToTheNextAcceptedType() {
        assertThat(get(CRON_TABS, PROTOBUF + ",application/json").contentType())
                .isEqualTo("application/json");
        var rejection = server.failure(call("GET", CRON_TABS, "").accepting(PROTOBUF));
        assertThat(rejection.code()).isEqualTo(406);
        assertThat(rejection.status().message())
                .isEqualTo(
                        "only the following media types are accepted: application/json,"
                                + " application/yaml, application/vnd.kubernetes.protobuf");
    }

    @Test
    void tablesHaveNoProtobufForm() {
        String table = PROTOBUF + ";g=meta.k8s.io;v=v1;as=Table";
        assertThat(server.failure(call("GET", CONFIG_MAPS, "").accepting(table)).code())
                .isEqualTo(406);
        assertThat(get(CONFIG_MAPS, table + "," + PROTOBUF).contentType()).isEqualTo(PROTOBUF);
    }

    @Test
    void writesReviewsAndDeletionsRespondInProtobuf() {
        var created =
                server.send(call("POST", CONFIG_MAPS, configMap("third")).accepting(PROTOBUF));
        assertThat(TestServer.code(created)).isEqualTo(201);
        assertThat(read(CORE + "ConfigMap", created)).isEqualTo(server.get(CONFIG_MAPS + "/third"));
        var deleted = server.send(call("DELETE", CONFIG_MAPS + "/third", "").accepting(PROTOBUF));
        assertThat(read(META + "Status", deleted).path("status").asString()).isEqualTo("Success");
        var review =
                server.send(
                        call(
                                        "POST",
                                        "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
                                        "{\"spec\": {\"resourceAttributes\": {\"verb\": \"get\"}}}")
                                .accepting(PROTOBUF));
        assertThat(
                        read("io.k8s.api.authorization.v1.SelfSubjectAccessReview", review)
                                .path("status")
                                .path("allowed")
                                .asBoolean())
                .isTrue();
    }

    @Test
    void watchEventsHoldWholeObjects() throws Exception {
        String path = CONFIG_MAPS + "?watch=true&timeoutSeconds=1&allowWatchBookmarks=true";
        var watch =
                (ApiResponse.Watch)
                        server.send(call("GET", path, "").accepting(PROTOBUF + ";stream=watch"));
        assertThat(watch.contentType()).isEqualTo(PROTOBUF + ";stream=watch");
        assertThat(watch.text()).isFalse();
        var frames = new ArrayList<byte[]>();
        watch.frames()
                .copyTo(
                        new ApiResponse.Frames.Sink() {
                            @Override
                            public void frame(byte[] event) {
                                frames.add(event);
                            }

                            @Override
                            public void flush() {}
                        });
        JsonNode first = object(frames.getFirst(), "ADDED");
        assertThat(first).isEqualTo(server.get(CONFIG_MAPS + "/first"));
        JsonNode bookmark = object(frames.getLast(), "BOOKMARK");
        assertThat(bookmark.path("metadata").path("resourceVersion").asString()).isNotEmpty();
    }

    private static JsonNode object(byte[] event, String type)
            throws InvalidProtocolBufferException {
        var fields = UnknownFieldSet.parseFrom(event);
        assertThat(fields.getField(1).getLengthDelimitedList().getFirst().toStringUtf8())
                .isEqualTo(type);
        var extension =
                UnknownFieldSet.parseFrom(fields.getField(2).getLengthDelimitedList().getFirst());
        return ProtobufDecoder.read(
                CORE + "ConfigMap",
                extension.getField(1).getLengthDelimitedList().getFirst().toByteArray());
    }

    @Test
    void watchEventsAreNotAvailableAsYaml() {
        var rejection =
                server.failure(
                        call("GET", CONFIG_MAPS + "?watch=true", "").accepting("application/yaml"));
        assertThat(rejection.status().message())
                .isEqualTo(
                        "only the following media types are accepted:"
                                + " application/json;stream=watch,"
                                + " application/vnd.kubernetes.protobuf;stream=watch");
    }
}
