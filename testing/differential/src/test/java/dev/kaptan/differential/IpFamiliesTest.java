package dev.kaptan.differential;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Sends the same seeded writes of a Service's IP family fields to kube-apiserver and to Kaptan. */
class IpFamiliesTest {
    private static final String SERVICES = "/api/v1/namespaces/default/services";
    private static final int SEQUENCES = 300;
    private static final int STEPS = 8;

    /**
     * {@code $0} and {@code $1} are the Service's addresses, and {@code $4} and {@code $6} free
     * ones.
     */
    private static final List<String> EDITS =
            List.of(
                    "'ipFamilyPolicy':'SingleStack'",
                    "'ipFamilyPolicy':'PreferDualStack'",
                    "'ipFamilyPolicy':'RequireDualStack'",
                    "'ipFamilyPolicy':'SingleStack'",
                    "'ipFamilyPolicy':'PreferDualStack'",
                    "'ipFamilyPolicy':null",
                    "'ipFamilies':['IPv4']",
                    "'ipFamilies':['IPv6']",
                    "'ipFamilies':['IPv4','IPv6']",
                    "'ipFamilies':['IPv6','IPv4']",
                    "'ipFamilies':['IPv6','IPv6']",
                    "'ipFamilies':null",
                    "'clusterIP':'$4'",
                    "'clusterIP':'$6'",
                    "'clusterIP':'None'",
                    "'clusterIP':null,'clusterIPs':null",
                    "'clusterIP':'$4','clusterIPs':['$4','$6']",
                    "'clusterIP':'$6','clusterIPs':['$6','$4']",
                    "'clusterIPs':['$0']",
                    "'clusterIPs':['$0','$6']",
                    "'clusterIPs':['$0','$4']",
                    "'clusterIPs':['$0','$4','$6']",
                    "'clusterIP':'$1','clusterIPs':['$1','$0']",
                    "'clusterIP':'None','clusterIPs':['None','None']",
                    "'selector':{'a':'b'}",
                    "'selector':null",
                    "'type':'ExternalName','externalName':'a.example'",
                    "'type':'ClusterIP','externalName':null");

    @TempDir private Path directory;

    @ParameterizedTest
    @Tag("nightly")
    @ValueSource(strings = {"10.96.0.0/16,fd00:10:96::/112", "fd00:10:96::/112,10.96.0.0/16"})
    void aDualStackServerHasUpstreamsResults(String ranges) throws Exception {
        var differences = new ArrayList<Difference>();
        try (var upstream = UpstreamControlPlane.start(directory, ranges);
                var kaptan = new KaptanControlPlane(UpstreamControlPlane.release(), ranges)) {
            for (int seed = 0; seed < SEQUENCES; seed++) {
                var random = new SplittableRandom(seed);
                var expected = new Session(upstream.client(), seed);
                var actual = new Session(kaptan.client(), seed);
                var name = new StringBuilder("families " + seed);
                int before = differences.size();
                for (int step = 0; step < STEPS && differences.size() == before; step++) {
                    var edit = edit(random);
                    name.append(' ').append(edit);
                    differences.addAll(
                            expected.write(edit, step)
                                    .compareWith(actual.write(edit, step), name.toString()));
                }
            }
        }

        AcceptedDifferences.requireExplained(UpstreamControlPlane.release(), differences);
    }

    private static ObjectNode edit(RandomGenerator random) {
        var spec = Json.object();
        for (int left = random.nextInt(3); left >= 0; left--) {
            spec.setAll((ObjectNode) parse("{" + EDITS.get(random.nextInt(EDITS.size())) + "}"));
        }
        if (Json.text(spec, "type").equals("ExternalName") && spec.hasNonNull("clusterIP")) {
            // Upstream validates only clusterIPs here, and would store this field.
            spec.remove("clusterIP");
        }
        return spec;
    }

    private static JsonNode parse(String json) {
        return Json.parse(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    /** The writes to one Service: creates until one succeeds, and then patches. */
    private static final class Session {
        private final ApiClient client;
        private final int number;
        private JsonNode stored = Json.object();

        Session(ApiClient client, int number) {
            this.client = client;
            this.number = number;
        }

        Observation write(ObjectNode edit, int step) {
            var service = Json.object();
            service.putObject("metadata").put("name", "s" + number);
            var spec =
                    service.putObject("spec").setAll((ObjectNode) parse(withAddresses(edit, step)));
            spec.putArray("ports").addObject().put("port", 80);
            var response =
                    client.send(
                            stored.isEmpty()
                                    ? Request.post(SERVICES, service)
                                    : Request.patch("merge", SERVICES + "/s" + number, service));
            if (response.isSuccess()) {
                stored = response.body().path("spec");
            }
            if (step == STEPS - 1) {
                client.send(Request.delete(SERVICES + "/s" + number));
            }
            var outcome = response.outcome();
            if (outcome.get("object") instanceof ObjectNode object) {
                object.remove("metadata");
            }
            return Observation.of(outcome);
        }

        /** The free addresses are below those that a server chooses. */
        private String withAddresses(ObjectNode edit, int step) {
            int free = 16 + number % 24 * STEPS + step;
            return edit.toString()
                    .replace("$0", stored.path("clusterIPs").path(0).asString("$4"))
                    .replace("$1", stored.path("clusterIPs").path(1).asString("$6"))
                    .replace("$4", "10.96.0." + free)
                    .replace("$6", "fd00:10:96::" + Integer.toHexString(free));
        }
    }
}
