package dev.kaptan.differential.node;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.Observation;
import dev.kaptan.differential.node.NodeScenario.NodeStep;
import dev.kaptan.differential.node.Workspace.Note;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** One run of a scenario on any node: performs its steps, and observes the outcome. */
final class ScenarioPod {
    /**
     * How long nothing must change until a step has settled. That outlasts the first backoff and
     * any delay in a scenario, but not the second backoff, which so ends an endless crash loop.
     */
    static final Duration QUIET = Duration.ofSeconds(14);

    /** What only a node can do. */
    interface Processes {
        /** Makes a container run a command of the script {@code run}, if it is running. */
        void tell(String container, String command);

        void killSandbox();
    }

    final PodTimeline timeline;

    private final KubernetesClient client;
    private final String node;
    private final String name;
    private final Workspace workspace;
    private final PodExpander expander;
    private final NavigableSet<Double> stepStarts = new TreeSet<>();
    private final double epochAtBoot;
    private String refusal = "";
    private Observation observation;
    private long observedSize = -1;

    /**
     * @param client a client of the scenario's namespace
     */
    ScenarioPod(
            KubernetesClient client,
            String node,
            Workspace workspace,
            HandlerServer web,
            InstantSource clock) {
        this.client = client;
        this.node = node;
        this.workspace = workspace.create();
        name = workspace.directory().getFileName().toString();
        timeline = new PodTimeline(name);
        expander = new PodExpander(name, workspace, web.register(name, workspace));
        epochAtBoot = clock.millis() / 1000.0 - workspace.uptime().getAsDouble();
    }

    /** Creates a namespace that Pods can be created in, and returns a client of it. */
    static KubernetesClient inNewNamespace(KubernetesClient client) {
        var namespace =
                client.resource(
                                new NamespaceBuilder()
                                        .withNewMetadata()
                                        .withGenerateName("node-scenarios-")
                                        .endMetadata()
                                        .build())
                        .create();
        var scoped =
                client.adapt(NamespacedKubernetesClient.class)
                        .inNamespace(namespace.getMetadata().getName());
        scoped.resource(
                        new ServiceAccountBuilder()
                                .withNewMetadata()
                                .withName("default")
                                .endMetadata()
                                .build())
                .serverSideApply();
        return scoped;
    }

    PodResource resource() {
        return client.pods().withName(name);
    }

    void perform(NodeStep step, Processes processes) {
        stepStarts.add(workspace.uptime().getAsDouble());
        var body =
                Json.parse(
                        step.body()
                                .toString()
                                .replace("$name", name)
                                .replace("$dir", workspace.directory().toString()));
        refusal = "";
        observedSize = -1;
        try {
            switch (step.verb()) {
                case "pod" -> client.raw(path("pods"), "POST", expander.pod(body, node).toString());
                case "patch" -> patch(step.word(1), body);
                case "delete" ->
                        client.raw(
                                path(
                                        "pods/"
                                                + name
                                                + (step.word(1).isEmpty()
                                                        ? ""
                                                        : "?gracePeriodSeconds=" + step.word(1))),
                                "DELETE",
                                "{}");
                case "create" -> client.raw(path(step.word(1) + "s"), "POST", source(body));
                case "update" -> client.raw(path(step.word(1) + "s/" + name), "PUT", source(body));
                case "remove" -> client.raw(path(step.word(1) + "s/" + name), "DELETE", "{}");
                case "set" ->
                        workspace.write(step.word(1) + "." + step.word(2), body.asString() + "\n");
                case "exit" -> processes.tell(step.word(1), "finish " + step.word(2));
                case "see" -> {
                    workspace.write("step.see", body.asString() + "\n");
                    processes.tell(step.word(1), "see step.see");
                }
                case "kill" -> processes.killSandbox();
                default -> throw new IllegalArgumentException("unknown step: " + step.text());
            }
        } catch (KubernetesClientException e) {
            if (e.getCode() / 100 != 4 || step.verb().equals("pod")) {
                throw e;
            }
            refusal = String.valueOf(e.getCode());
        }
    }

    private void patch(String subresource, JsonNode body) {
        expander.expandContainers(body.path("spec"), "ephemeralContainers");
        var context = PatchContext.of(PatchType.STRATEGIC_MERGE);
        (subresource.isEmpty() ? resource() : resource().subresource(subresource))
                .patch(context, body.toString());
    }

    private String path(String below) {
        return "/api/v1/namespaces/" + client.getNamespace() + "/" + below;
    }

    private String source(JsonNode body) {
        Json.ensureObject((ObjectNode) body, "metadata").put("name", name);
        return body.toString();
    }

    Observation observe() {
        long size = timeline.size() + workspace.logSize();
        if (size != observedSize) {
            observedSize = size;
            observation = describe();
        }
        return observation;
    }

    private Observation describe() {
        var leaves = new TreeMap<String, String>();
        timeline.describe(leaves);
        var notes = workspace.notes();
        PodTimeline.containers(timeline.pod())
                .forEach(spec -> log(Json.text(spec, "name"), notes).describe(spec, leaves));
        leaves.put("refusal", refusal);
        leaves.values().removeIf(String::isEmpty);
        leaves.replaceAll((path, value) ->
                timeline.mask(value.replace(workspace.directory().toString(), "$dir")));
        return new Observation(leaves);
    }

    /** A container cannot note its own kill, which so comes from the status, in whole seconds. */
    private ContainerLog log(String container, List<Note> all) {
        var notes =
                all.stream()
                        .filter(note -> note.container().equals(container))
                        .collect(Collectors.toCollection(ArrayList::new));
        for (long time : new TreeSet<>(timeline.killTimes(container))) {
            double killed = time + 0.5 - epochAtBoot;
            int before = notes.size() - 1;
            while (before > 0
                    && !(notes.get(before).kind().equals("TERM")
                            && notes.get(before).time() < killed - 0.6)) {
                before--;
            }
            if (before > 0) {
                notes.add(before + 1, new Note(killed, container, "killed"));
            }
        }
        return new ContainerLog(container, notes, stepStarts);
    }
}
