package dev.kaptan.differential.scenario;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.patch.MergePatch;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Observation;
import dev.kaptan.differential.Request;
import dev.kaptan.differential.Response;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/** Sends the steps of one scenario to one server, in a namespace of their own. */
final class ScenarioRun {
    static final String NAMESPACE_PATTERN = "^run\\d{4}$";

    private static final AtomicInteger RUNS = new AtomicInteger();
    private static final Pattern REFERENCE =
            Pattern.compile("\"\\$(uid|owner|controller)\\((\\w+)/([^)]+)\\)\"");

    private final ApiClient client;
    private final InstantSource clock;
    private final Scenario scenario;
    private final String namespace = "run%04d".formatted(RUNS.incrementAndGet());
    private final ClusterView view;
    private ArrayNode responses = Json.array();
    private boolean asExpected = true;

    /** Creates the namespace, and waits until Pods can be created in it. */
    ScenarioRun(ApiClient client, InstantSource clock, Scenario scenario, Runnable settle) {
        this.client = client;
        this.clock = clock;
        this.scenario = scenario;
        view = new ClusterView(client, scenario, namespace);
        client.send(request(Step.parse(Json.parse("\"create namespace $ns\"")), namespace))
                .orThrow();
        settle.run();
        client.awaitSuccess("/api/v1/namespaces/" + namespace + "/serviceaccounts/default");
    }

    void perform(Step step) {
        responses = Json.array();
        var targets = targets(step);
        asExpected = !targets.isEmpty();
        for (var name : targets) {
            var response = client.send(request(step, name));
            asExpected &= step.expects(response);
            responses.add(outcome(step, response));
        }
    }

    void deleteUnscheduledPods() {
        client.send(
                        Request.delete(
                                "/api/v1/namespaces/"
                                        + namespace
                                        + "/pods?fieldSelector=spec.nodeName%3D"))
                .orThrow();
    }

    /**
     * Returns whether the last step found objects to act on, and got the responses that it names.
     */
    boolean wentAsExpected() {
        return asExpected;
    }

    /** Returns the responses to the last step and the current state; with tables at the end. */
    Observation observe(int step) {
        return Observation.of(
                view.read(step == scenario.steps().size() - 1).set("response", responses));
    }

    /** Other responses than those to a deletion show the object that is observed anyway. */
    private ObjectNode outcome(Step step, Response response) {
        var outcome = response.outcomeWithoutMessages();
        outcome.remove("object");
        if (!response.isSuccess()) {
            outcome.put("message", view.masked(Json.text(response.body(), "message")));
        } else if (step.verb().equals("delete")) {
            outcome.set("object", view.canonical(step.template().kind(), response.body()));
        }
        return outcome;
    }

    private List<String> targets(Step step) {
        var first = step.names().getFirst();
        if (!first.contains("*")) {
            return step.names().stream().map(name -> name.replace("$ns", namespace)).toList();
        }
        var pattern = Pattern.compile("\\Q" + first.replace("*", "\\E.*\\Q"));
        return view.list(step.template()).stream()
                .filter(each ->
                        pattern.matcher(Json.text(each.canonical(), "metadata", "name")).matches())
                .filter(each -> isEligible(step, each.canonical()))
                .limit(step.count())
                .map(ClusterView.Listed::name)
                .toList();
    }

    private static boolean isEligible(Step step, JsonNode object) {
        var phase = Json.text(object, "status", "phase");
        boolean terminating = object.path("metadata").has("deletionTimestamp");
        if (step.options().containsKey("phase")) {
            return step.options().get("phase").equals(terminating ? "Terminating" : phase);
        }
        return step.verb().equals("reap")
                ? terminating
                : !terminating && !Set.of("Succeeded", "Failed").contains(phase);
    }

    private Request request(Step step, String name) {
        var collection = step.template().path().replace("$ns", namespace);
        var path = collection + "/" + name;
        var body =
                step.verb().equals("create")
                        ? step.template().instantiate(step.body())
                        : step.body();
        return switch (step.verb()) {
            case "create" -> Request.post(collection, expand(body, name));
            case "patch" -> Request.patch("strategic-merge", path, expand(body, name));
            case "merge" -> Request.patch("merge", path, expand(body, name));
            case "scale" ->
                    Request.patch(
                            "merge",
                            path + "/scale",
                            Json.parse("{\"spec\": {\"replicas\": " + body + "}}"));
            case "status" -> Request.patch("merge", path + "/status", status(body, name));
            case "delete" -> Request.delete(path + step.query());
            case "reap" -> Request.delete(path + "?gracePeriodSeconds=0");
            case "evict" ->
                    Request.post(
                            path + "/eviction",
                            expand(Template.named("eviction").instantiate(body), name));
            default ->
                    Request.patch(
                            "strategic-merge",
                            path + "/status",
                            status(MergePatch.apply(Template.status(step.verb()), body), name));
        };
    }

    private JsonNode status(JsonNode status, String name) {
        return expand(Json.object().set("status", status), name);
    }

    private JsonNode expand(JsonNode body, String name) {
        var text =
                body.toString()
                        .replace("$name", name)
                        .replace("$ns", namespace)
                        .replace(
                                "$now", clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
        return Json.parse(
                REFERENCE
                        .matcher(text)
                        .replaceAll(found ->
                                reference(
                                                found.group(1),
                                                Template.named(found.group(2)),
                                                found.group(3))
                                        .toString()));
    }

    private JsonNode reference(String form, Template template, String name) {
        var object =
                client.send(Request.get(template.path().replace("$ns", namespace) + "/" + name))
                        .orThrow();
        var reference =
                Json.object()
                        .put("apiVersion", Json.text(object, "apiVersion"))
                        .put("kind", template.kind())
                        .put("name", name)
                        .put("uid", Json.text(object, "metadata", "uid"));
        return switch (form) {
            case "uid" -> reference.get("uid");
            case "controller" -> reference.put("controller", true).put("blockOwnerDeletion", true);
            default -> reference;
        };
    }
}
