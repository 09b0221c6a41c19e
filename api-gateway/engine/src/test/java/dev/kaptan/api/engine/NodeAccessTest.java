package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.NodeRestriction;
import dev.kaptan.api.engine.admission.WriteSideEffects;
import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Compares kubelet authorization and admission with upstream's responses. */
class NodeAccessTest {

    private static final User N1 = User.of("system:node:n1", "system:nodes");

    private final TestServer cluster = new TestServer();

    /** Roles are read from the watch cache; a list waits until the bootstrap roles are in it. */
    @BeforeEach
    void awaitRoles() {
        cluster.get("/apis/rbac.authorization.k8s.io/v1/clusterroles");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private static String text(String file) {
        try (var in = NodeAccessTest.class.getResourceAsStream("/upstream/" + file)) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private void store(String path, ObjectNode object) {
        cluster.store.put("/registry/" + path, object.toString().getBytes(UTF_8), 0);
    }

    @Test
    void matchesUpstreamsNodeAuthorizer() {
        var objects = Json.parseObject(text("node-objects.json").getBytes(UTF_8));
        for (ObjectNode pod : Json.objectsAt(objects, "objects", "pods")) {
            store("pods/ns/" + Json.text(pod, "metadata", "name"), pod);
        }
        for (ObjectNode volume : Json.objectsAt(objects, "objects", "persistentVolumes")) {
            var name = Json.text(volume, "metadata", "name");
            store("persistentvolumes/" + name, volume);
            store(
                    "persistentvolumeclaims/ns/" + Json.text(volume, "spec", "claimRef", "name"),
                    object("{\"spec\": {\"volumeName\": \"%s\"}}", name));
        }
        Json.at(objects, "objects", "volumeAttachments")
                .properties()
                .forEach(each ->
                        store(
                                "volumeattachments/" + each.getKey(),
                                object(
                                        "{\"spec\": {\"nodeName\": \"%s\"}}",
                                        each.getValue().asString())));
        text("node-authorizer.tsv")
                .lines()
                .skip(2)
                .map(line -> line.split("\t", -1))
                .forEach(row -> {
                    var user =
                            User.of(row[0], row[1].isEmpty() ? new String[0] : row[1].split(","));
                    assertThat(denialMessage(user, info(row[2], row[3])))
                            .as("%s %s %s", row[0], row[2], row[3])
                            .isEqualTo(row[5]);
                });
    }

    private static ObjectNode object(String json, String value) {
        return Json.parseObject(json.formatted(value).getBytes(UTF_8));
    }

    private static RequestInfo info(String method, String url) {
        var parts = url.split("\\?", 2);
        Map<String, List<String>> query = new HashMap<>();
        if (parts.length == 2) {
            for (var pair : parts[1].split("&")) {
                var value = pair.split("=", 2);
                query.put(value[0], List.of(URLDecoder.decode(value[1], UTF_8)));
            }
        }
        return RequestInfoFactory.parse(method, parts[0], new QueryParameters(query));
    }

    /** Returns the denial message, or an empty string if the request is allowed. */
    private String denialMessage(User user, RequestInfo info) {
        var rejection = new PermissionChecker(cluster.server.authorizer()).denial(user, info);
        return rejection == null ? "" : rejection.getMessage();
    }

    @Test
    void kubeletsReadOnlyTheirOwnNodeAndPods() {
        store("pods/ns/p1", pod("p1", "u1", "n1"));
        store("pods/ns/p2", pod("p2", "u2", "n2"));
        assertThat(denialMessage(N1, info("GET", "/api/v1/namespaces/ns/pods/p1"))).isEmpty();
        assertThat(denialMessage(N1, info("GET", "/api/v1/namespaces/ns/pods/p2")))
                .endsWith("no relationship found between node 'n1' and this object");
        assertThat(denialMessage(N1, info("GET", "/api/v1/pods")))
                .endsWith("can only list/watch pods with spec.nodeName field selector");
        assertThat(denialMessage(N1, info("GET", "/api/v1/pods?fieldSelector=spec.nodeName%3Dn2")))
                .isNotEmpty();
        assertThat(denialMessage(N1, info("GET", "/api/v1/nodes/n2")))
                .endsWith("node 'n1' cannot read 'n2', only its own Node object");
        assertThat(denialMessage(N1, info("GET", "/api/v1/nodes")))
                .endsWith("node 'n1' cannot read all nodes, only its own Node object");
        assertThat(denialMessage(N1, info("GET", "/api/v1/nodes?fieldSelector=metadata.name%3Dn1")))
                .isEmpty();
    }

    private static ObjectNode pod(String name, String uid, String node) {
        return Json.parseObject(
                """
                {"apiVersion": "v1", "kind": "Pod", "spec": {"nodeName": "%s", "serviceAccountName": "sa"},
                 "metadata": {"name": "%s", "namespace": "ns", "uid": "%s"}}
                """
                        .formatted(node, name, uid)
                        .getBytes(UTF_8));
    }

    @Test
    void kubeletsReadOnlyTheResourceClaimsOfTheirPods() {
        var pod = pod("p1", "u1", "n1");
        pod.withObject("/spec").withArray("resourceClaims").addObject().put("name", "a");
        pod.withObject("/spec")
                .withArray("resourceClaims")
                .addObject()
                .put("name", "b")
                .put("resourceClaimName", "shared");
        pod.withObject("/status")
                .withArray("resourceClaimStatuses")
                .addObject()
                .put("name", "a")
                .put("resourceClaimName", "p1-a-x7");
        store("pods/ns/p1", pod);
        var claims = "/apis/resource.k8s.io/v1/namespaces/ns/resourceclaims";
        assertThat(denialMessage(N1, info("GET", claims + "/shared"))).isEmpty();
        assertThat(denialMessage(N1, info("GET", claims + "/p1-a-x7"))).isEmpty();
        assertThat(denialMessage(N1, info("GET", claims + "/a")))
                .endsWith("no relationship found between node 'n1' and this object");
        assertThat(
                        denialMessage(
                                User.of("system:node:n2", "system:nodes"),
                                info("GET", claims + "/shared")))
                .endsWith("no relationship found between node 'n2' and this object");
        assertThat(denialMessage(N1, info("GET", claims)))
                .endsWith("can only get individual resources of this type");
        assertThat(denialMessage(N1, info("PUT", claims + "/shared"))).isNotEmpty();
    }

    @Test
    void kubeletsWriteOnlyTheirOwnResourceSlices() {
        for (String node : List.of("n1", "n2")) {
            store("resourceslices/of-" + node, object("{\"spec\": {\"nodeName\": \"%s\"}}", node));
        }
        var slices = "/apis/resource.k8s.io/v1/resourceslices";
        assertThat(denialMessage(N1, info("DELETE", slices + "/of-n1"))).isEmpty();
        assertThat(denialMessage(N1, info("DELETE", slices + "/of-n2")))
                .endsWith("no relationship found between node 'n1' and this object");
        assertThat(denialMessage(N1, info("GET", slices + "?fieldSelector=spec.nodeName%3Dn1")))
                .isEmpty();
        assertThat(denialMessage(N1, info("GET", slices)))
                .endsWith("resourceslices with nodeName field selector");
        assertThat(restriction("CREATE", "resourceslices.resource.k8s.io", null, slice("n1")))
                .isEqualTo("allowed");
        assertThat(restriction("CREATE", "resourceslices.resource.k8s.io", null, slice("n2")))
                .endsWith(
                        "can only create ResourceSlice with the same NodeName as the requesting"
                                + " node");
        assertThat(
                        restriction(
                                "UPDATE",
                                "resourceslices.resource.k8s.io",
                                slice("n1"),
                                slice("n2")))
                .contains("with the same NodeName as the requesting node");
        assertThat(restriction("DELETE", "resourceslices.resource.k8s.io", slice("n2"), null))
                .endsWith(
                        "can only delete ResourceSlice with the same NodeName as the requesting"
                                + " node");
    }

    private static ObjectNode slice(String node) {
        return object("{\"metadata\": {\"name\": \"s\"}, \"spec\": {\"nodeName\": \"%s\"}}", node);
    }

    /** Otherwise a kubelet could grant itself access to any claim (CVE-2025-4563). */
    @Test
    void kubeletsCannotChangeTheClaimsOfTheirPods() {
        var old = pod("p1", "u1", "n1");
        var fresh = old.deepCopy();
        fresh.withObject("/status").put("phase", "Running");
        assertThat(restriction("UPDATE", "pods/status", old, fresh)).isEqualTo("allowed");
        fresh.withObject("/status")
                .withArray("resourceClaimStatuses")
                .addObject()
                .put("name", "a")
                .put("resourceClaimName", "anybodys");
        assertThat(restriction("UPDATE", "pods/status", old, fresh))
                .endsWith("node \"n1\" cannot update resource claim statues");
    }

    private String restriction(
            String operation, String resource, ObjectNode old, ObjectNode object) {
        try (var registry =
                new ResourceRegistry(BuiltInKinds.kinds(), cluster.store, ValueTransformer.PLAIN)) {
            var input =
                    Json.object()
                            .put("op", operation)
                            .put("resource", resource)
                            .put("name", "x")
                            .put("ns", "ns");
            if (old != null) {
                input.set("old", old);
            }
            if (object != null) {
                input.set("object", object);
            }
            return rejection(registry, resource(registry, input), input);
        }
    }

    @Test
    void matchesUpstreamsNodeRestriction() {
        for (String node : List.of("n1", "n2")) {
            var object = "{\"metadata\": {\"name\": \"%s\", \"uid\": \"nu%s\"}}";
            store(
                    "minions/" + node,
                    Json.parseObject(object.formatted(node, node.charAt(1)).getBytes(UTF_8)));
        }
        store("pods/ns/p1", pod("p1", "u1", "n1"));
        store("pods/ns/p2", pod("p2", "u2", "n2"));
        try (var registry =
                new ResourceRegistry(BuiltInKinds.kinds(), cluster.store, ValueTransformer.PLAIN)) {
            var table = Json.parseObject(text("node-restriction.json").getBytes(UTF_8));
            int tried = 0;
            for (ObjectNode row : Json.objectsAt(table, "cases")) {
                var input = (ObjectNode) row.path("input");
                var resource = resource(registry, input);
                if (resource != null) { // otherwise the kind is not served
                    tried++;
                    assertThat(rejection(registry, resource, input))
                            .as(Json.text(row, "title"))
                            .isEqualTo(expected(Json.text(row, "answer")));
                }
            }
            assertThat(tried).isGreaterThan(45);
        }
    }

    /** Adjusts a message that differs because upstream's test cluster reads from a cache. */
    private static String expected(String response) {
        return response.equals("pod \"p9\" not found") ? "pods \"p9\" not found" : response;
    }

    private static ServedResource resource(ResourceRegistry registry, ObjectNode input) {
        var name = Json.text(input, "resource").split("/")[0].split("\\.", 2);
        return registry.current().find(name.length < 2 ? "" : name[1], "v1", name[0]);
    }

    private static String rejection(
            ResourceRegistry registry, ServedResource resource, ObjectNode input) {
        var parts = Json.text(input, "resource").split("/");
        var object = (ObjectNode) input.get("object");
        var user = Json.text(input, "user").isEmpty() ? N1.name() : Json.text(input, "user");
        var name = Json.text(input, "name");
        var request =
                new AdmissionAttributes(
                        Operation.valueOf(
                                Json.text(input, "op").toUpperCase(java.util.Locale.ROOT)),
                        resource,
                        parts.length < 2 ? "" : parts[1],
                        Json.text(input, "ns"),
                        name.isEmpty() ? Json.text(object, "metadata", "name") : name,
                        object,
                        (ObjectNode) input.get("old"),
                        user.equals("admin") ? User.of(user) : User.of(user, "system:nodes"),
                        "update",
                        false,
                        Json.object(),
                        new WriteSideEffects(),
                        null);
        try {
            new NodeRestriction(
                            registry.current(),
                            (who, what) -> new Authorizer.Decision.Allowed(""),
                            "issuer")
                    .validate(request);
            return "allowed";
        } catch (ApiException e) {
            return e.getMessage();
        }
    }

    @Test
    void kubeletsGetTheTokenThatEveryPodMounts() {
        var namespace = "/api/v1/namespaces/default/";
        cluster.post(namespace + "serviceaccounts", "{\"metadata\": {\"name\": \"usual\"}}");
        var pod =
                cluster.post(
                        namespace + "pods",
                        """
                        {"metadata": {"name": "usual"}, "spec": {"nodeName": "n1", "serviceAccountName": "usual",
                          "containers": [{"name": "c", "image": "i"}]}}
                        """);
        var request =
                """
                {"spec": {"boundObjectRef": {"apiVersion": "v1", "kind": "Pod", "name": "usual", "uid": %s}}}
                """
                        .formatted(pod.at("/metadata/uid"));

        var response =
                cluster.send(
                        call("POST", namespace + "serviceaccounts/usual/token", request).as(N1));

        assertThat(TestServer.code(response)).isEqualTo(201);
    }

    @Test
    void kubeletsGetTokensOnlyForTheAudiencesOfThePodsVolumes() {
        var namespace = "/api/v1/namespaces/default/";
        cluster.post(namespace + "serviceaccounts", "{\"metadata\": {\"name\": \"sa\"}}");
        for (String driver : List.of("inline", "claimed", "unused")) {
            cluster.post(
                    "/apis/storage.k8s.io/v1/csidrivers",
                    "{\"metadata\": {\"name\": \"%1$s\"}, \"spec\": {\"tokenRequests\": [{\"audience\": \"%1$s\"}]}}"
                            .formatted(driver));
        }
        cluster.post(
                "/api/v1/persistentvolumes",
                """
                {"metadata": {"name": "v"}, "spec": {"accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1"},
                  "csi": {"driver": "claimed", "volumeHandle": "v"}}}
                """);
        cluster.post(
                namespace + "persistentvolumeclaims",
                """
                {"metadata": {"name": "c"}, "spec": {"accessModes": ["ReadWriteOnce"], "volumeName": "v",
                  "resources": {"requests": {"storage": "1"}}}}
                """);
        var pod =
                cluster.post(
                        namespace + "pods",
                        """
                        {"metadata": {"name": "p"}, "spec": {"nodeName": "n1", "serviceAccountName": "sa",
                          "automountServiceAccountToken": false, "containers": [{"name": "c", "image": "i"}], "volumes": [
                          {"name": "a", "projected": {"sources": [{"serviceAccountToken": {"path": "t", "audience": "projected"}}]}},
                          {"name": "b", "csi": {"driver": "inline"}}, {"name": "c", "persistentVolumeClaim": {"claimName": "c"}}]}}
                        """);
        Function<String, TestServer.Call> request =
                audiences ->
                        call(
                                        "POST",
                                        namespace + "serviceaccounts/sa/token",
                                        """
                                        {"spec": {"audiences": [%s], "boundObjectRef": {"apiVersion": "v1", "kind": "Pod", "name": "p", "uid": %s}}}
                                        """
                                                .formatted(audiences, pod.at("/metadata/uid")))
                                .as(N1);

        for (String audience : List.of("\"projected\"", "\"inline\"", "\"claimed\"")) {
            assertThat(TestServer.code(cluster.send(request.apply(audience)))).isEqualTo(201);
        }
        for (String audience : List.of("\"unused\"", "")) {
            assertThat(cluster.failure(request.apply(audience)))
                    .hasMessageContaining("is not authorized to request tokens for audience");
        }
        assertThat(cluster.failure(request.apply("\"inline\", \"unused\"")))
                .hasMessageContaining("0 or 1 audiences");
    }

    @Test
    void kubeletsGetTokensOnlyForTheirOwnPods() {
        cluster.post(
                "/api/v1/namespaces/default/serviceaccounts", "{\"metadata\":{\"name\":\"sa\"}}");
        var path = "/api/v1/namespaces/default/serviceaccounts/sa/token";
        var failure = cluster.failure(call("POST", path, "{\"spec\":{}}").as(N1));
        assertThat(failure)
                .hasMessage(
                        "serviceaccounts \"sa\" is forbidden: node requested token not bound to a"
                                + " pod");
    }
}
