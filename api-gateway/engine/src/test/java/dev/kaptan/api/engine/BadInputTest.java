package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;
import static dev.kaptan.api.engine.TestServer.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.TestServer.Call;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/** Verifies that invalid requests get upstream's error messages and do not change the store. */
class BadInputTest {

    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    private final TestServer cluster = new TestServer();

    @AfterEach
    void close() {
        cluster.close();
    }

    private void assertRejected(Call call, int code, String reason, String message) {
        long revision = cluster.store.currentRevision();
        var failure = cluster.failure(call);
        assertThat(failure.getMessage()).contains(message);
        assertThat(failure.code()).isEqualTo(code);
        assertThat(failure.reason()).isEqualTo(reason);
        assertThat(cluster.store.currentRevision()).isEqualTo(revision);
    }

    @Test
    void rejectsMalformedJson() {
        assertRejected(call("POST", MAPS, "{\"metadata\":"), 400, "BadRequest", "json parse error");
    }

    @Test
    void rejectsMalformedYaml() {
        assertRejected(
                call("POST", MAPS, "a: [b").typed("application/yaml"), 400, "BadRequest", "yaml");
    }

    /**
     * Readers of lists and watch events allow at most 500 nesting levels, including the enclosing
     * ones.
     */
    @Test
    void rejectsObjectsNestedTooDeeplyForAList() {
        String deep =
                """
                {"metadata":{"name":"a","managedFields":[{"manager":"m","operation":"Update",
                 "apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":%s{}%s}]}}
                """
                        .formatted("{\"f:a\":".repeat(490), "}".repeat(490));
        assertRejected(call("POST", MAPS, deep), 400, "BadRequest", "exceeded max depth");
    }

    @Test
    void rejectsUnknownFieldsInStrictMode() {
        String body = "{\"metadata\":{\"name\":\"a\"},\"nonsense\":1}";
        assertRejected(
                call("POST", MAPS + "?fieldValidation=Strict", body),
                400,
                "BadRequest",
                "unknown field \"nonsense\"");
    }

    @Test
    void warnsOfUnknownFieldsOrIgnoresThem() {
        String body = "{\"metadata\":{\"generateName\":\"a\"},\"nonsense\":1}";
        var warned = (ApiResponse.Document) cluster.send(call("POST", MAPS, body));
        assertThat(warned.warnings()).containsExactly("unknown field \"nonsense\"");
        assertThat(text(warned)).doesNotContain("nonsense");
        var ignored =
                (ApiResponse.Document)
                        cluster.send(call("POST", MAPS + "?fieldValidation=Ignore", body));
        assertThat(ignored.warnings()).isEmpty();
    }

    @Test
    void rejectsAnUnknownFieldValidation() {
        assertRejected(
                call("POST", MAPS + "?fieldValidation=Perhaps", "{}"),
                422,
                "Invalid",
                "fieldValidation");
    }

    @Test
    void rejectsWrongTypes() {
        assertRejected(
                call("POST", MAPS, "{\"metadata\":{\"name\":\"a\"},\"data\":{\"k\":1}}"),
                400,
                "BadRequest",
                "cannot unmarshal number into Go struct field ConfigMap.data of type string");
    }

    @Test
    void rejectsNamesThatAreNotDnsNames() {
        assertRejected(
                call("POST", MAPS, "{\"metadata\":{\"name\":\"Not_A_Name\"}}"),
                422,
                "Invalid",
                "ConfigMap \"Not_A_Name\" is invalid: metadata.name: Invalid value: \"Not_A_Name\":"
                        + " a lowercase RFC 1123 subdomain");
    }

    /**
     * Field management identifies list items by key, and runs before validation would report the
     * missing key.
     */
    @Test
    void rejectsListItemsWithoutTheirKey() {
        assertRejected(
                call(
                        "POST",
                        "/apis/apps/v1/namespaces/default/deployments",
                        """
                        {"metadata":{"name":"a"},"spec":{"selector":{"matchLabels":{"a":"b"}},
                         "template":{"metadata":{"labels":{"a":"b"}},
                          "spec":{"containers":[{"image":"x"}]}}}}
                        """),
                422,
                "Invalid",
                "spec.template.spec.containers[0].name: Required value");
    }

    @Test
    void rejectsAMissingName() {
        assertRejected(
                call("POST", MAPS, "{}"),
                422,
                "Invalid",
                "metadata.name: Required value: name or generateName is required");
    }

    @Test
    void rejectsAMismatchedNamespaceInTheBody() {
        assertRejected(
                call("POST", MAPS, "{\"metadata\":{\"name\":\"a\",\"namespace\":\"kube-system\"}}"),
                400,
                "BadRequest",
                "the namespace of the provided object does not match the namespace sent on the"
                        + " request");
    }

    @Test
    void rejectsAMismatchedNameInTheBody() {
        cluster.post(MAPS, "{\"metadata\":{\"name\":\"a\"}}");
        assertRejected(
                call("PUT", MAPS + "/a", "{\"metadata\":{\"name\":\"b\"}}"),
                400,
                "BadRequest",
                "the name of the object (b) does not match the name on the URL (a)");
    }

    @Test
    void rejectsAMismatchedKindInTheBody() {
        assertRejected(
                call("POST", MAPS, "{\"apiVersion\":\"v1\",\"kind\":\"Secret\"}"),
                400,
                "BadRequest",
                "Secret");
    }

    @Test
    void rejectsAStaleResourceVersion() {
        var old = cluster.post(MAPS, "{\"metadata\":{\"name\":\"a\"}}");
        cluster.merge(MAPS + "/a", "{\"data\":{\"k\":\"v\"}}");
        Json.ensureObject(old, "data").put("k", "w");
        assertRejected(
                call("PUT", MAPS + "/a", old.toString()),
                409,
                "Conflict",
                "Operation cannot be fulfilled on configmaps \"a\": the object has been modified;"
                        + " please apply your changes to the latest version and try again");
        assertRejected(
                call("PATCH", MAPS + "/a", "{\"metadata\":{\"resourceVersion\":\"1\"}}")
                        .typed("application/merge-patch+json"),
                409,
                "Conflict",
                "the object has been modified");
    }

    @Test
    void rejectsAResourceVersionOnCreate() {
        assertRejected(
                call("POST", MAPS, "{\"metadata\":{\"name\":\"a\",\"resourceVersion\":\"7\"}}"),
                500,
                "",
                "resourceVersion should not be set on objects to be created");
    }

    @Test
    void reportsTheErrorOfAdmissionBeforeThatOfAResourceVersion() {
        assertRejected(
                call(
                        "POST",
                        "/api/v1/namespaces/absent/configmaps",
                        "{\"metadata\":{\"name\":\"a\",\"resourceVersion\":\"7\"}}"),
                404,
                "NotFound",
                "namespaces \"absent\" not found");
    }

    @Test
    void rejectsCreatingAnExistingObject() {
        cluster.post(MAPS, "{\"metadata\":{\"name\":\"a\"}}");
        assertRejected(
                call("POST", MAPS, "{\"metadata\":{\"name\":\"a\"}}"),
                409,
                "AlreadyExists",
                "configmaps \"a\" already exists");
    }

    @Test
    void returns404ForUnknownKindsAndPaths() {
        String message = "the server could not find the requested resource";
        assertRejected(call("GET", "/api/v1/unicorns", ""), 404, "NotFound", message);
        assertRejected(call("GET", "/apis/none.example/v1", ""), 404, "NotFound", message);
        assertRejected(call("GET", MAPS + "/a/log", ""), 404, "NotFound", message);
    }

    @Test
    void returns404ForMissingObjects() {
        assertRejected(call("GET", MAPS + "/a", ""), 404, "NotFound", "configmaps \"a\" not found");
        assertRejected(
                call("DELETE", MAPS + "/a", ""), 404, "NotFound", "configmaps \"a\" not found");
        assertRejected(
                call(
                        "PUT",
                        "/apis/apps/v1/namespaces/default/replicasets/a",
                        "{\"metadata\":{\"name\":\"a\"}}"),
                404,
                "NotFound",
                "replicasets.apps \"a\" not found");
    }

    @Test
    void returns405ForUnsupportedVerbs() {
        assertRejected(
                call("PUT", MAPS, "{}"), 405, "MethodNotAllowed", "does not allow this method");
        assertRejected(
                call("POST", "/api/v1/configmaps", "{}"),
                405,
                "MethodNotAllowed",
                "does not allow this method");
        assertRejected(
                call("DELETE", "/api/v1/namespaces", ""),
                405,
                "MethodNotAllowed",
                "does not allow this method");
    }

    @Test
    void rejectsMissingOrTerminatingNamespaces() {
        assertRejected(
                call(
                        "POST",
                        "/api/v1/namespaces/gone/configmaps",
                        "{\"metadata\":{\"name\":\"a\"}}"),
                404,
                "NotFound",
                "namespaces \"gone\" not found");
        cluster.post("/api/v1/namespaces", "{\"metadata\":{\"name\":\"ending\"}}");
        cluster.delete("/api/v1/namespaces/ending");
        assertRejected(
                call(
                        "POST",
                        "/api/v1/namespaces/ending/configmaps",
                        "{\"metadata\":{\"name\":\"a\"}}"),
                403,
                "Forbidden",
                "configmaps \"a\" is forbidden: unable to create new content in namespace ending"
                        + " because it is being terminated");
    }

    @Test
    void rejectsUnknownPatchTypesAndListsTheSupportedOnes() {
        assertRejected(
                call("PATCH", MAPS + "/a", "{}").typed("application/foo"),
                415,
                "UnsupportedMediaType",
                "accepted media types include: application/json-patch+json,"
                        + " application/merge-patch+json, application/strategic-merge-patch+json,"
                        + " application/apply-patch+yaml");
    }

    @Test
    void rejectsUnknownMediaTypes() {
        assertRejected(
                call("POST", MAPS, "x").typed("text/plain"),
                415,
                "UnsupportedMediaType",
                "accepted media types include: application/json");
        assertRejected(
                call("GET", MAPS, "").accepting("application/xml"),
                406,
                "NotAcceptable",
                "only the following media types are accepted: application/json, application/yaml");
    }

    /**
     * Matches upstream without the {@code CBORServingAndStorage} feature gate; clients then fall
     * back to JSON.
     */
    @Test
    void rejectsCbor() {
        for (var type : List.of("application/cbor", "application/cbor-seq")) {
            assertRejected(
                    call("POST", MAPS, "\u00a0").typed(type),
                    415,
                    "UnsupportedMediaType",
                    "accepted media types include: application/json");
            assertRejected(
                    call("GET", MAPS, "").accepting(type),
                    406,
                    "NotAcceptable",
                    "only the following media types are accepted: application/json,"
                            + " application/yaml");
        }
        assertRejected(
                call("PATCH", MAPS + "/a?fieldManager=m", "\u00a0")
                        .typed("application/apply-patch+cbor"),
                415,
                "UnsupportedMediaType",
                "application/apply-patch+yaml");
        var response = cluster.send(call("GET", MAPS, "").accepting("application/cbor, */*"));
        assertThat(((ApiResponse.Document) response).contentType()).isEqualTo("application/json");
    }

    @Test
    void rejectsUnknownSelectors() {
        assertRejected(
                call("GET", MAPS + "?fieldSelector=spec.x%3Dy", ""),
                400,
                "BadRequest",
                "\"spec.x\" is not a known field selector");
        assertRejected(call("GET", MAPS + "?labelSelector=a%3D%3D%3Db", ""), 400, "BadRequest", "");
    }

    @Test
    void rejectsInvalidListOptions() {
        assertRejected(
                call("GET", MAPS + "?resourceVersionMatch=Exact", ""),
                422,
                "Invalid",
                "ListOptions.meta.k8s.io \"\" is invalid: resourceVersionMatch: Forbidden:"
                        + " resourceVersionMatch is forbidden unless resourceVersion is provided");
        assertRejected(
                call("GET", MAPS + "?resourceVersionMatch=Exact&resourceVersion=0", ""),
                422,
                "Invalid",
                "resourceVersionMatch \"exact\" is forbidden for resourceVersion \"0\"");
        assertRejected(
                call("GET", MAPS + "?continue=nonsense", ""),
                400,
                "BadRequest",
                "continue key is not valid");
        assertRejected(
                call("GET", MAPS + "?watch=1&sendInitialEvents=true", ""),
                422,
                "Invalid",
                "sendInitialEvents requires setting resourceVersionMatch to NotOlderThan");
        assertRejected(
                call(
                        "GET",
                        MAPS + "?resourceVersion=99999999&resourceVersionMatch=NotOlderThan",
                        ""),
                504,
                "Timeout",
                "Too large resource version: 99999999");
    }

    @Test
    void rejectsInvalidDeleteOptions() {
        cluster.post(MAPS, "{\"metadata\":{\"name\":\"a\"}}");
        assertRejected(
                call("DELETE", MAPS + "/a", "{\"propagationPolicy\":\"Sideways\"}"),
                422,
                "Invalid",
                "propagationPolicy");
        assertRejected(
                call("DELETE", MAPS + "/a", "{\"preconditions\":{\"uid\":\"other\"}}"),
                409,
                "Conflict",
                "Precondition failed: UID in precondition: other");
    }

    @Test
    void rejectsJsonPatchesThatDoNotApply() {
        cluster.post(MAPS, "{\"metadata\":{\"name\":\"a\"}}");
        var patch =
                call("PATCH", MAPS + "/a", "[{\"op\":\"remove\",\"path\":\"/data/none\"}]")
                        .typed("application/json-patch+json");
        assertRejected(patch, 422, "Invalid", "the server rejected our request");
    }

    @Test
    void rejectsDryRunValuesOtherThanAll() {
        assertRejected(call("POST", MAPS + "?dryRun=Some", "{}"), 422, "Invalid", "dryRun");
    }
}
