package dev.kaptan.standalone.config.manifests;

import dev.kaptan.client.manifest.ManifestException;
import dev.kaptan.client.manifest.ManifestObject;
import dev.kaptan.client.manifest.ManifestParser;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.service.FileErrors;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Applies the files of a manifest directory in one pass. An error in one object or file does not
 * block the others.
 */
final class ManifestApplier {

    static final String FIELD_MANAGER = "kaptan-manifests";

    /**
     * The annotation that records an object's source file. It also guarantees that every applied
     * object has a managedFields entry.
     */
    private static final String FILE_ANNOTATION = "kaptan.dev/manifest";

    private final KubernetesClient client;
    private final ManifestDirectory manifestDirectory;
    private final Map<AppliedObjectRef, Supplier<ManifestObject>> desired = new LinkedHashMap<>();

    /** Maps each object to the file that defines it, to detect duplicates. */
    private final Map<String, String> fileByObject = new HashMap<>();

    private final Map<String, List<String>> problems = new TreeMap<>();
    private final Set<String> unreadable = new LinkedHashSet<>();
    private final Map<AppliedObjectRef, String> kept = new LinkedHashMap<>();

    /** Reports an unexpected failure, such as the client's for a malformed object, on its file. */
    private final ObjectIsolation<String> isolation =
            new ObjectIsolation<>(
                    file -> file, (file, cause) -> problem(file, file + ": " + cause));

    private ManifestApplier(KubernetesClient client, ManifestDirectory manifestDirectory) {
        this.client = client;
        this.manifestDirectory = manifestDirectory;
    }

    /**
     * The result of applying the manifests.
     *
     * @param objects the number of objects in the files
     * @param problems the errors by file, each prefixed with file and line
     * @param kept a line about each object that is in no file, but holds data
     */
    record Result(
            int objects, Map<String, List<String>> problems, Map<AppliedObjectRef, String> kept) {}

    /**
     * Applies the objects of the changed files, and prunes objects that are no longer in any file.
     *
     * @param node as in {@link ManifestInventory}
     * @param files all manifest files
     * @param changed the files to apply
     * @param mayPrune is asked once, before the first deletion
     * @throws KubernetesClientException if the API server does not respond
     */
    static Result of(
            KubernetesClient client,
            ManifestDirectory manifestDirectory,
            @Nullable String node,
            Collection<String> files,
            Collection<String> changed,
            BooleanSupplier mayPrune) {
        var manifestApplier = new ManifestApplier(client, manifestDirectory);
        var excess = manifestDirectory.beyondBudget(files);
        files.forEach(file -> {
            if (excess.contains(file)) {
                manifestApplier.leaveOut(
                        file,
                        "%s: does not fit, because all manifests together may have %d MiB: raise --memory"
                                .formatted(file, manifestDirectory.budget() >> 20));
            } else if (!manifestApplier.isolation.run(file, () -> manifestApplier.read(file))) {
                manifestApplier.unreadable.add(file);
            }
        });
        manifestApplier.run(new ManifestInventory(client, node), changed, mayPrune);
        return new Result(
                manifestApplier.desired.size(), manifestApplier.problems, manifestApplier.kept);
    }

    private void read(String file) {
        try {
            var objects =
                    ManifestParser.parse(
                            file,
                            manifestDirectory.text(file),
                            each ->
                                    Map.entry(
                                            AppliedObjectRef.of(each.object(), file),
                                            each.compact()));
            for (var entry : objects) {
                var applied = entry.getKey();
                var object = entry.getValue();
                var first = fileByObject.putIfAbsent(applied.identity(), file);
                if (first == null) {
                    desired.put(applied, object);
                } else {
                    var twice =
                            "%s %s is already defined in %s, which takes precedence"
                                    .formatted(applied.kind(), applied.name(), first);
                    problem(file, object.get().invalidField("metadata.name", twice).getMessage());
                }
            }
        } catch (ManifestException e) {
            leaveOut(file, String.valueOf(e.getMessage()));
        } catch (FileSystemException e) {
            leaveOut(file, file + ": " + FileErrors.reason(e));
        }
    }

    /** Reports a file, whose objects are then neither applied nor pruned. */
    private void leaveOut(String file, String message) {
        unreadable.add(file);
        problem(file, message);
    }

    /** Leaves out the files with the most new objects, until the inventory can list the others. */
    private void fitInto(ManifestInventory.Lists lists) {
        var listed = new HashSet<>(lists.own());
        var added =
                desired.keySet().stream()
                        .filter(each -> !listed.contains(each))
                        .collect(
                                Collectors.groupingBy(
                                        AppliedObjectRef::file,
                                        Collectors.summingLong(ManifestInventory::bytes)));
        long free = lists.freeBytes();
        for (var file : added.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList()) {
            free -= file.getValue();
            if (free < 0) {
                desired.keySet().removeIf(object -> object.file().equals(file.getKey()));
                leaveOut(
                        file.getKey(),
                        file.getKey()
                                + ": has too many objects: the names of all may take 1 MB, which is"
                                + " about 10,000 objects");
            }
        }
    }

    private void problem(String file, @Nullable String message) {
        problems.computeIfAbsent(file, each -> new ArrayList<>()).add(String.valueOf(message));
    }

    /**
     * Applies and prunes objects. Records them in the inventory first, so that they can still be
     * pruned after a crash.
     */
    private void run(
            ManifestInventory inventory, Collection<String> changed, BooleanSupplier mayPrune) {
        var lists = inventory.read();
        fitInto(lists);
        var before = lists.own();
        var wanted = new ArrayList<>(desired.keySet());
        wanted.addAll(lists.others());
        var obsolete = AppliedObjectRef.obsolete(before, wanted, unreadable);
        var all = new LinkedHashSet<>(before);
        if (all.addAll(desired.keySet())) {
            inventory.write(all);
        }
        var pending = new LinkedHashMap<>(desired);
        pending.keySet().removeIf(object -> !changed.contains(object.file()));
        applyAll(pending);
        var after = new LinkedHashSet<>(desired.keySet());
        var pruner = new ManifestPruner(client);
        boolean postponed = !obsolete.isEmpty() && !mayPrune.getAsBoolean();
        obsolete.stream()
                .filter(each ->
                        postponed
                                || !Boolean.TRUE.equals(
                                        isolation.call(
                                                each.file(), () -> prune(pruner, each, wanted))))
                .forEach(after::add);
        before.stream().filter(each -> unreadable.contains(each.file())).forEach(after::add);
        if (!after.equals(all)) {
            inventory.write(after);
        }
    }

    /**
     * Applies the objects and retries failures, because an object may depend on a later one, such
     * as its namespace.
     */
    private void applyAll(Map<AppliedObjectRef, Supplier<ManifestObject>> pending) {
        var failures = new LinkedHashMap<AppliedObjectRef, String>();
        int left;
        do {
            left = pending.size();
            failures.clear();
            pending.entrySet()
                    .removeIf(entry -> {
                        try {
                            apply(entry.getValue().get(), entry.getKey().file());
                            return true;
                        } catch (ManifestException e) {
                            failures.put(entry.getKey(), String.valueOf(e.getMessage()));
                            return false;
                        } catch (RuntimeException e) {
                            // The client throws these for an unexpected object.
                            failures.put(entry.getKey(), entry.getKey().file() + ": " + e);
                            return false;
                        }
                    });
        } while (!pending.isEmpty() && pending.size() < left);
        failures.forEach((object, message) -> problem(object.file(), message));
    }

    private void apply(ManifestObject manifest, String file) {
        var object = manifest.object();
        if (object.getMetadata().getName() == null) {
            throw manifest.invalidField(
                    "metadata",
                    "an object in a manifest directory must have a name, so that it can be"
                            + " tracked");
        }
        object.setMetadata(
                new ObjectMetaBuilder(object.getMetadata())
                        .addToAnnotations(FILE_ANNOTATION, file)
                        .build());
        manifest.apply(client, AppliedObjectRef.namespace(object), FIELD_MANAGER);
    }

    /** Returns false if the object holds data, or the server rejects its deletion. */
    private boolean prune(
            ManifestPruner pruner, AppliedObjectRef applied, List<AppliedObjectRef> wanted) {
        try {
            var note = pruner.prune(applied, wanted);
            if (note != null) {
                kept.put(applied, note);
            }
            return note == null;
        } catch (KubernetesClientException rejection) {
            problem(
                    applied.file(),
                    "%s: failed to delete %s %s: %s"
                            .formatted(
                                    applied.file(),
                                    applied.kind(),
                                    applied.name(),
                                    FailureMessage.of(rejection)));
            return false;
        }
    }
}
