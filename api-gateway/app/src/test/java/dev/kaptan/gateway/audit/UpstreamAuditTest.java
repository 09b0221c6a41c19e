package dev.kaptan.gateway.audit;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.gateway.http.RequestContext;
import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;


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

/** Upstream's policy checker and filter, row by row: the level, the stages, and what they show. */
class UpstreamAuditTest {

    private static final byte[] POD =
            """
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"p","managedFields":[{"manager":"m"}]}}\
            """
                    .getBytes(UTF_8);

    @TestFactory
    Stream<DynamicTest> everyRequestLeavesTheSameEvents() throws IOException {
        try (var file = UpstreamAuditTest.class.getResourceAsStream("/upstream/audit.json")) {
            var rows = new ArrayList<DynamicTest>();
            for (ObjectNode group : Json.objectsAt(Json.parse(file.readAllBytes()), "cases")) {
                AuditPolicy policy = AuditPolicyFile.parse(withHead(Json.objectAt(group, "policy")));
                for (ObjectNode row : Json.objectsAt(group, "requests")) {
                    String name = rows.size() + " " + Json.text(row, "request");
                    rows.add(DynamicTest.dynamicTest(name, () -> check(policy, row)));
                }
            }
            assertThat(rows).hasSizeGreaterThan(60);
            return rows.stream();
        }
    }

    private static ObjectNode withHead(ObjectNode policy) {
        return policy.deepCopy().put("apiVersion", "audit.k8s.io/v1").put("kind", "Policy");
    }

    private static void check(AuditPolicy policy, ObjectNode row) {
        String[] line = Json.text(row, "request").split(" ", 2);
        var call = call(line[0], line[1]);
        List<String> groups = row.path("groups").valueStream().map(JsonNode::asString).toList();
        var user = new User(Json.text(row, "user"), "", groups, Map.of());
        AuditPolicy.RequestAuditConfig decision = policy.decide(user, call.info());
        assertThat(decision.level().wireName()).isEqualTo(Json.text(row, "level"));

        var events = new ArrayList<ObjectNode>();
        var asked =
                new AuditRequestInfo(
                        "id",
                        user,
                        call.info(),
                        call.longRunning(),
                        line[1],
                        "",
                        "",
                        Instant.EPOCH);
        var audited = new AuditedRequest(asked, decision, events::add, Clock.systemUTC());
        String handler = row.path("handler").asString("200");
        audited.received();
        serve(audited, line[0], call.info(), handler);
        assertThat(events.stream().map(UpstreamAuditTest::shown))
                .containsExactlyElementsOf(Json.objectsAt(row, "events"));
    }

    /** The handler that upstream's filter stood around. It answers with a Pod, streams aside. */
    private static void serve(
            AuditedRequest audited, String method, RequestInfo info, String handler) {
        if (method.equals("POST") || method.equals("PUT")) {
            audited.asked(POD, "application/json");
        }
        if (handler.equals("panic")) {
            audited.panicked();
            return;
        }
        int code = Integer.parseInt(handler);
        audited.streams(code);
        if (!info.verb().equals("watch")) {
            audited.answered(
                    new ApiResponse.Document(
                            code,
                            "application/json",
                            ApiResponse.Content.of(POD),
                            List.of(),
                            Map.of()));
        }
        audited.completed(code);
    }

    /** An event as the rows have it. */
    private static ObjectNode shown(ObjectNode event) {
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
        return new RequestContext(RequestInfoFactory.parse(method, parts[0], query), query, new LongAdder());
    }
}
