package dev.kaptan.gateway.audit;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.engine.server.exchange.RequestContext;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URLDecoder;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * Tests the level, stages and content of audit events against upstream's policy checker and filter.
 */
class UpstreamAuditTest {

    private static final byte[] POD =
            """
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"p","managedFields":[{"manager":"m"}]}}\
            """
                    .getBytes(UTF_8);

    @TestFactory
    Stream<DynamicTest> everyRequestProducesTheSameEventsAsUpstream() throws IOException {
        try (var file = UpstreamAuditTest.class.getResourceAsStream("/upstream/audit.json")) {
            var rows = new ArrayList<DynamicTest>();
            for (ObjectNode group : Json.objectsAt(Json.parse(file.readAllBytes()), "cases")) {
                AuditPolicy policy =
                        AuditPolicyFile.parse(withTypeMeta(Json.objectAt(group, "policy")));
                for (ObjectNode row : Json.objectsAt(group, "requests")) {
                    String name = rows.size() + " " + Json.text(row, "request");
                    rows.add(DynamicTest.dynamicTest(name, () -> check(policy, row)));
                }
            }
            assertThat(rows).hasSizeGreaterThan(60);
            return rows.stream();
        }
    }

    private static ObjectNode withTypeMeta(ObjectNode policy) {
        return policy.deepCopy().put("apiVersion", "audit.k8s.io/v1").put("kind", "Policy");
    }

    private static void check(AuditPolicy policy, ObjectNode row) {
        String[] line = Json.text(row, "request").split(" ", 2);
        var requestContext = call(line[0], line[1]);
        List<String> groups = row.path("groups").valueStream().map(JsonNode::asString).toList();
        var user = new User(Json.text(row, "user"), "", groups, Map.of());
        AuditPolicy.RequestAuditConfig decision = policy.decide(user, requestContext.info());
        assertThat(decision.level().wireName()).isEqualTo(Json.text(row, "level"));

        var events = new ArrayList<ObjectNode>();
        var requestInfo =
                new AuditRequestInfo(
                        "id",
                        user,
                        requestContext.info(),
                        requestContext.isLongRunning(),
                        line[1],
                        "",
                        "",
                        Instant.EPOCH);
        var audited = new AuditedRequest(requestInfo, decision, events::add, Clock.systemUTC());
        String handler = row.path("handler").asString("200");
        audited.received();
        serve(audited, line[0], requestContext.info(), handler);
        assertThat(events.stream().map(UpstreamAuditTest::normalize))
                .containsExactlyElementsOf(Json.objectsAt(row, "events"));
    }

    /**
     * Simulates the handler that upstream's filter wrapped. It responds with a Pod, except for
     * streams.
     */
    private static void serve(
            AuditedRequest audited, String method, RequestInfo info, String handler) {
        if (method.equals("POST") || method.equals("PUT")) {
            audited.recordRequestBody(POD, "application/json");
        }
        if (handler.equals("panic")) {
            audited.panicked();
            return;
        }
        int code = Integer.parseInt(handler);
        audited.recordStreamStart(code);
        if (!info.verb().equals("watch")) {
            audited.recordResponse(
                    new ApiResponse.Document(
                            code,
                            "application/json",
                            ApiResponse.Content.of(POD),
                            List.of(),
                            Map.of()));
        }
        audited.completed(code);
    }

    /** Converts an event to the fixture's format. */
    private static ObjectNode normalize(ObjectNode event) {
        ObjectNode shown = Json.object();
        if (event.has("responseStatus")) {
            shown.set("code", event.path("responseStatus").path("code"));
        }
        if (event.path("requestObject").path("metadata").has("managedFields")) {
            shown.put("managedFields", true);
        }
        for (String object : List.of("requestObject", "responseObject")) {
            if (event.has(object)) {
                shown.put(object, true);
            }
        }
        return shown.put("stage", Json.text(event, "stage"));
    }

    private static RequestContext call(String method, String uri) {
        String[] parts = uri.split("\\?", 2);
        var values = new HashMap<String, List<String>>();
        if (parts.length > 1) {
            Arrays.stream(parts[1].split("&"))
                    .map(each -> each.split("=", 2))
                    .forEach(each ->
                            values.put(each[0], List.of(URLDecoder.decode(each[1], UTF_8))));
        }
        var query = new QueryParameters(values);
        return new RequestContext(
                RequestInfoFactory.parse(method, parts[0], query), query, new LongAdder());
    }
}
