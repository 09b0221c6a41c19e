package dev.kaptan.cli.manifests;

import dev.kaptan.client.manifest.CrdReadiness;
import dev.kaptan.client.manifest.ManifestException;
import dev.kaptan.client.manifest.ManifestObject;
import dev.kaptan.client.manifest.ManifestParser;
import dev.kaptan.client.meta.FailureMessage;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * One pass over the files of a folder. A mistake in one object or file does not stop the others.
 */
final class ManifestApplier {

    static final String MANAGER = "kaptan-manifests";

    /** Names the file of an object; one without a field would have no field manager. */
    private static final String FILE = "kaptan.dev/manifest";

    private final KubernetesClient client;
    private final ManifestDirectory folder;
    private final Map<AppliedObjectRef, ManifestObject> wanted = new LinkedHashMap<>();

    /** The file of each object, which may stand in one only. */
    private final Map<String, String> places = new HashMap<>();

    private final Map<String, List<String>> problems = new TreeMap<>();
    private final Set<String> unreadable = new LinkedHashSet<>();

    private ManifestApplier(KubernetesClient client, ManifestDirectory folder) {
        this.client = client;
        this.folder = folder;
    }

    /**
     * What came of it.
     *
     * @param objects how many the files hold
     * @param problems by file, each beginning with file and line
     */
    record Result(int objects, Map<String, List<String>> problems) {}

    /**
     * Applies the objects of some files, and deletes those that no file has any more.
     *
     * @param files all that there are
     * @param changed those to apply
     * @throws KubernetesClientException if the API does not answer
     */
    static Result of(
            KubernetesClient client,
            ManifestDirectory folder,
            Collection<String> files,
            Collection<String> changed) {
        var rollout = new ManifestApplier(client, folder);
        files.forEach(rollout::read);
        rollout.run(changed);
        return new Result(rollout.wanted.size(), rollout.problems);
    }

    private void read(String file) {
        try {
            for (var object : ManifestParser.parse(file, folder.text(file))) {
                var applied = AppliedObjectRef.of(object.object(), file);
                var first = places.putIfAbsent(applied.identity(), file);
                if (first == null) {
                    wanted.put(applied, object);
                } else {
                    var twice =
                            "%s %s is in %s already, and that one counts"
                                    .formatted(applied.kind(), applied.name(), first);
                    problem(file, object.wrong("metadata.name", twice).getMessage());
                }
            }
        } catch (MalformedInputException e) {
            unreadable.add(file);
            problem(file, file + ": is no text in UTF-8");
        } catch (ManifestException | IOException e) {
            unreadable.add(file);
            problem(file, e instanceof IOException ? file + ": " + e : e.getMessage());
        }
    }

    private void problem(String file, @Nullable String message) {
        problems.computeIfAbsent(file, each -> new ArrayList<>()).add(String.valueOf(message));
    }

    /** What will be applied is noted before, so that it is found after a crash. */
    private void run(Collection<String> changed) {
        var inventory = new ManifestInventory(client);
        var before = inventory.read();
        var obsolete = AppliedObjectRef.obsolete(before, wanted.keySet(), unreadable);
        var all = new LinkedHashSet<>(before);
        if (all.addAll(wanted.keySet())) {
            inventory.write(all);
        }
        var pending = new LinkedHashMap<>(wanted);
        pending.keySet().removeIf(object -> !changed.contains(object.file()));
        applyAll(pending);
        var after = new LinkedHashSet<>(wanted.keySet());
        obsolete.stream().filter(each -> !delete(each)).forEach(after::add);
        before.stream().filter(each -> unreadable.contains(each.file())).forEach(after::add);
        if (!after.equals(all)) {
            inventory.write(after);
        }
    }

    /** An object may need one that comes later, such as its namespace. */
    private void applyAll(Map<AppliedObjectRef, ManifestObject> pending) {
        var failures = new LinkedHashMap<AppliedObjectRef, String>();
        int left;
        do {
            left = pending.size();
            failures.clear();
            pending.entrySet()
                    .removeIf(entry -> {
                        try {
                            apply(entry.getValue(), entry.getKey().file());
                            return true;
                        } catch (ManifestException e) {
                            failures.put(entry.getKey(), String.valueOf(e.getMessage()));
                            return false;
                        }
                    });
        } while (!pending.isEmpty() && pending.size() < left);
        failures.forEach((object, message) -> problem(object.file(), message));
    }

    private void apply(ManifestObject manifest, String file) {
        var object = manifest.object();
        if (object.getMetadata().getName() == null) {
            throw manifest.wrong(
                    "metadata", "an object of a folder needs a name, so that it is found again");
        }
        object.setMetadata(
                new ObjectMetaBuilder(object.getMetadata()).addToAnnotations(FILE, file).build());
        try {
            client.resource(object)
                    .inNamespace(AppliedObjectRef.namespace(object))
                    .fieldValidation(Validation.STRICT)
                    .fieldManager(MANAGER)
                    .forceConflicts()
                    .serverSideApply();
            CrdReadiness.awaitServed(client, object);
        } catch (KubernetesClientException refusal) {
            throw manifest.refused(refusal);
        }
    }

    /** Null if its kind is not served any more: its definition is gone, and all objects with it. */
    private @Nullable Resource<GenericKubernetesResource> find(AppliedObjectRef applied) {
        var version = applied.apiVersion();
        var served = client.getApiResources(version);
        var kind =
                served == null
                        ? null
                        : served.getResources().stream()
                                .filter(each -> each.getKind().equals(applied.kind()))
                                .filter(each -> !each.getName().contains("/"))
                                .findFirst()
                                .orElse(null);
        if (kind == null) {
            return null;
        }
        var all =
                client.genericKubernetesResources(
                        ResourceDefinitionContext.fromApiResource(version, kind));
        return Boolean.TRUE.equals(kind.getNamespaced())
                ? all.inNamespace(applied.namespace()).withName(applied.name())
                : all.withName(applied.name());
    }

    /**
     * Somebody may have replaced it by one of their own, which stays.
     *
     * @return false if the server refuses
     */
    private boolean delete(AppliedObjectRef applied) {
        try {
            var target = find(applied);
            var now = target == null ? null : target.get();
            boolean ours =
                    now != null
                            && now.getMetadata().getManagedFields().stream()
                                    .anyMatch(each -> MANAGER.equals(each.getManager()));
            if (target != null && ours) {
                target.withPropagationPolicy(DeletionPropagation.BACKGROUND).delete();
            }
            return true;
        } catch (KubernetesClientException refusal) {
            problem(
                    applied.file(),
                    "%s: %s %s is not deleted: %s"
                            .formatted(
                                    applied.file(),
                                    applied.kind(),
                                    applied.name(),
                                    FailureMessage.of(refusal)));
            return false;
        }
    }
}
