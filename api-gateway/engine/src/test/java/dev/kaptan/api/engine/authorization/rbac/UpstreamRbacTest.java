package dev.kaptan.api.engine.authorization.rbac;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Compares RBAC with recorded Kubernetes responses. The first line or field of each file describes
 * how it was recorded.
 */
class UpstreamRbacTest {

    /**
     * Upstream's controller needs a second pass for this case; Kaptan computes the final result
     * directly.
     */
    private static final String PASSES = "an aggregated role within another: its rules so far";

    private static final RbacPolicy POLICY = policy(json("rbac-objects.json").path("objects"));

    private static RbacPolicy policy(JsonNode objects) {
        var bindings = new ArrayList<RbacBinding>();
        Json.objectsAt(objects, "clusterRoleBindings")
                .forEach(b -> bindings.add(RbacBinding.of(b)));
        Json.objectsAt(objects, "roleBindings").forEach(b -> bindings.add(RbacBinding.of(b)));
        return new RbacPolicy(roles(objects, "clusterRoles"), roles(objects, "roles"), bindings);
    }

    private static List<RbacRole> roles(JsonNode objects, String field) {
        return Json.objectsAt(objects, field).stream().map(RbacRole::of).toList();
    }

    private static String text(String file) {
        try (var in = UpstreamRbacTest.class.getResourceAsStream(file)) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ObjectNode json(String file) {
        return Json.parseObject(text(file).getBytes(UTF_8));
    }

    private static Stream<JsonNode> cases(String file) {
        return json(file).path("cases").valueStream();
    }

    record RecordedRequest(User user, String method, String url, String message) {
        static RecordedRequest of(String row) {
            String[] cells = row.split("\t", -1);
            String[] groups = cells[1].isEmpty() ? new String[0] : cells[1].split(",");
            String message = cells[5].replace("\\\\", "\\");
            return new RecordedRequest(User.of(cells[0], groups), cells[2], cells[3], message);
        }

        RequestInfo info() {
            String[] parts = url.split("\\?", 2);
            Map<String, List<String>> query = new HashMap<>();
            for (String pair : parts.length < 2 ? new String[0] : parts[1].split("&")) {
                String[] value = pair.split("=", 2);
                query.put(value[0], List.of(URLDecoder.decode(value[1], UTF_8)));
            }
            return RequestInfoFactory.parse(method, parts[0], new QueryParameters(query));
        }
    }

    static Stream<RecordedRequest> requests() {
        return text("rbac.tsv").lines().skip(2).map(RecordedRequest::of);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("requests")
    void allowsAndDeniesLikeUpstream(RecordedRequest recordedRequest) {
        var rejection =
                new PermissionChecker(POLICY::decide)
                        .denial(recordedRequest.user, recordedRequest.info());
        assertThat(rejection == null ? "" : rejection.getMessage())
                .isEqualTo(recordedRequest.message);
    }

    static Stream<JsonNode> grants() {
        return cases("rbac-escalation.json");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("grants")
    void letsUsersGrantWhatTheyHold(JsonNode grant) {
        var groups = grant.path("groups").valueStream().map(JsonNode::asString);
        var user = User.of(grant.path("user").asString(), groups.toArray(String[]::new));
        var held = POLICY.held(user, grant.path("namespace").asString());
        var rejection = EscalationMessage.describe(user, held, PolicyRule.all(grant));
        assertThat(rejection.isEmpty() ? "granted" : rejection)
                .isEqualTo(grant.path("answer").asString());
    }

    static Stream<JsonNode> aggregations() {
        return cases("rbac-aggregation.json")
                .filter(example -> !example.path("title").asString().equals(PASSES));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("aggregations")
    void aggregatesClusterRoles(JsonNode example) {
        List<RbacRole> all = roles(example, "clusterRoles");
        RbacRole sum =
                all.stream().filter(role -> role.name().equals("sum")).findFirst().orElseThrow();
        JsonNode response = example.path("answer");
        assertThat(new ClusterRoleAggregation(all).rules(sum))
                .isEqualTo(response.isObject() ? PolicyRule.all(response) : sum.rules());
    }
}
