package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.authorization.node.PodReferences;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameGenerator;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Sets the ServiceAccount, token volume and image pull secrets of new Pods, like upstream's
 * ServiceAccount plugin.
 */
public final class ServiceAccountAdmission implements MutatingAdmissionPlugin {

    private static final String MIRROR = "kubernetes.io/config.mirror";
    private static final String DEFAULT_ACCOUNT = "default";
    private static final String MOUNT_PATH = "/var/run/secrets/kubernetes.io/serviceaccount";
    private static final int TOKEN_SECONDS = 3607;
    private static final int READ_ONLY_MODE = 0644;

    /**
     * How often to try reading the "default" ServiceAccount, which is created shortly after its
     * Namespace.
     */
    private static final int ATTEMPTS = 10;

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final ServedResource accounts;
    private final RandomGenerator random;

    public ServiceAccountAdmission(ServedResources resources, RandomGenerator random) {
        this.accounts = resources.require("", "v1", "serviceaccounts");
        this.random = random;
    }

    @Override
    public String name() {
        return "ServiceAccount";
    }

    @Override
    public void mutate(AdmissionRequest request) {
        if (request.operation() != Operation.CREATE || !request.isFor("", "pods")) {
            return;
        }
        ObjectNode pod = request.requireObject();
        if (Json.at(pod, "metadata", "annotations").has(MIRROR)) {
            validateMirrorPod(request, pod);
            return;
        }
        ObjectNode spec = Json.ensureObject(pod, "spec");
        String name = Json.text(spec, "serviceAccountName");
        if (name.isEmpty()) {
            name = DEFAULT_ACCOUNT;
            spec.put("serviceAccountName", name);
        }
        spec.put("serviceAccount", name);
        ObjectNode account = require(request, name);
        if (automounts(spec, account)) {
            mountToken(spec);
        }
        JsonNode pullSecrets = account.path("imagePullSecrets");
        if (spec.path("imagePullSecrets").isEmpty() && !pullSecrets.isEmpty()) {
            spec.set("imagePullSecrets", pullSecrets.deepCopy());
        }
    }

    /**
     * Rejects mirror Pods that reference ServiceAccounts or Secrets, because they run from a file
     * on the node and bypass this plugin.
     */
    private static void validateMirrorPod(AdmissionRequest request, ObjectNode pod) {
        var references = PodReferences.of(pod);
        if (!references.serviceAccount().isEmpty()) {
            throw request.forbidden("a mirror pod may not reference service accounts");
        }
        if (!references.secrets().isEmpty()) {
            throw request.forbidden("a mirror pod may not reference secrets");
        }
        for (JsonNode volume : Json.at(pod, "spec", "volumes")) {
            for (JsonNode source : Json.at(volume, "projected", "sources")) {
                if (source.has("serviceAccountToken")) {
                    throw request.forbidden(
                            "a mirror pod may not use ServiceAccountToken volume projections");
                }
            }
        }
    }

    private ObjectNode require(AdmissionRequest request, String name) {
        String key = accounts.key(request.namespace(), name);
        int attempts = name.equals(DEFAULT_ACCOUNT) ? ATTEMPTS : 1;
        for (int attempt = 1; ; attempt++) {
            @Nullable StoredObject account = accounts.readCached(key);
            if (account != null) {
                return account.object();
            }
            if (attempt == attempts || !pause()) {
                var why =
                        ClientNames.problem(name)
                                .orElse("serviceaccount \"" + name + "\" not found");
                throw request.forbidden(
                        "error looking up service account %s/%s: %s"
                                .formatted(request.namespace(), name, why));
            }
        }
    }

    private static boolean pause() {
        try {
            Thread.sleep(PAUSE);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static boolean automounts(ObjectNode spec, ObjectNode account) {
        JsonNode ofPod = spec.path("automountServiceAccountToken");
        JsonNode ofAccount = account.path("automountServiceAccountToken");
        return ofPod.isBoolean() ? ofPod.asBoolean() : ofAccount.asBoolean(true);
    }

    private void mountToken(ObjectNode spec) {
        List<ObjectNode> containers = new ArrayList<>(Json.objectsAt(spec, "containers"));
        containers.addAll(Json.objectsAt(spec, "initContainers"));
        List<ObjectNode> lacking = containers.stream().filter(c -> !mountsToken(c)).toList();
        if (lacking.isEmpty()) {
            return;
        }
        String volume = NameGenerator.generate("kube-api-access-", random);
        tokenVolume(spec.withArray("volumes").addObject(), volume);
        for (ObjectNode container : lacking) {
            container
                    .withArray("volumeMounts")
                    .addObject()
                    .put("name", volume)
                    .put("readOnly", true)
                    .put("mountPath", MOUNT_PATH);
        }
    }

    private static boolean mountsToken(ObjectNode container) {
        return Json.objectsAt(container, "volumeMounts").stream()
                .anyMatch(mount -> Json.text(mount, "mountPath").equals(MOUNT_PATH));
    }

    private static void tokenVolume(ObjectNode volume, String name) {
        ObjectNode projected = volume.put("name", name).putObject("projected");
        projected.put("defaultMode", READ_ONLY_MODE);
        var sources = projected.putArray("sources");
        sources.addObject()
                .putObject("serviceAccountToken")
                .put("expirationSeconds", TOKEN_SECONDS)
                .put("path", "token");
        ObjectNode authority = sources.addObject().putObject("configMap");
        authority.put("name", "kube-root-ca.crt");
        authority.putArray("items").addObject().put("key", "ca.crt").put("path", "ca.crt");
        ObjectNode namespace =
                sources.addObject().putObject("downwardAPI").putArray("items").addObject();
        namespace.put("path", "namespace");
        namespace
                .putObject("fieldRef")
                .put("apiVersion", "v1")
                .put("fieldPath", "metadata.namespace");
    }
}
