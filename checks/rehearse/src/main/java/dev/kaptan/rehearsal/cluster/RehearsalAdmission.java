package dev.kaptan.rehearsal.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;
import dev.kaptan.rehearsal.judge.ClusterState;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Keeps a cluster without real Pods from calling them, and from replacing them forever.
 * Thread-safe.
 */
final class RehearsalAdmission implements MutatingAdmissionPlugin {

    /** A ReplicaSet replaces a Pod that the kubelet rejects at once, without a backoff. */
    private static final int MAX_FAILED_PODS = 5;

    private final Set<String> skipped = new ConcurrentSkipListSet<>();
    private final Map<List<String>, Set<String>> failedPods = new ConcurrentHashMap<>();

    /** Returns the conversion webhooks and extension API servers that were left out. */
    Set<String> skipped() {
        return skipped;
    }

    @Override
    public void mutate(AdmissionRequest request) {
        var object = request.object();
        if (object == null) {
            return;
        }
        var name = Json.text(object, "metadata", "name");
        var resource = request.resource().resource();
        if (resource.equals("pods")) {
            limitFailures(request, object);
        } else if (resource.equals("customresourcedefinitions")
                && Json.text(object, "spec", "conversion", "strategy").equals("Webhook")) {
            skipped.add("the conversion webhook of " + name);
            Json.ensureObject(object, "spec").putObject("conversion").put("strategy", "None");
        } else if (resource.equals("apiservices") && object.path("spec").hasNonNull("service")) {
            skipped.add("the server of APIService/" + name);
            Json.ensureObject(object, "spec")
                    .remove(List.of("service", "caBundle", "insecureSkipTLSVerify"));
        }
    }

    private void limitFailures(AdmissionRequest request, ObjectNode pod) {
        var owner = ClusterState.controllerOf(pod);
        if (!Json.text(owner, "apiVersion").matches("(apps/)?v1")) {
            return;
        }
        var template =
                List.of(
                        Json.text(owner, "uid"),
                        Json.text(pod, "metadata", "labels", "controller-revision-hash"));
        var failed = failedPods.computeIfAbsent(template, any -> ConcurrentHashMap.newKeySet());
        var message = Json.text(pod, "status", "message");
        if (request.operation() == AdmissionRequest.Operation.CREATE
                && failed.size() >= MAX_FAILED_PODS) {
            throw request.forbidden(failed.iterator().next().replaceFirst("^\\S+ ", ""));
        } else if (Json.text(pod, "status", "phase").equals("Failed")
                && message.startsWith("Pod was rejected")) {
            failed.add(ClusterState.uid(pod) + " " + message);
        }
    }
}
