package dev.kaptan.rehearsal.tool;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.rehearsal.judge.ObjectRef;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * How a GitOps controller applies manifests. Each rule is from the controller's source; see
 * docs/reference/rehearsal.md.
 */
public sealed interface SyncPolicy {

    /** How an object is written. */
    enum Method {
        CLIENT_SIDE_APPLY,
        SERVER_SIDE_APPLY,
        /** A create or an update with the whole object. */
        REPLACE,
        /** It is deleted first. */
        RECREATE,
        CREATE_IF_ABSENT,
        SKIP
    }

    /** Returns the field manager. */
    String manager();

    Method method(JsonNode object);

    /** Returns whether an object is deleted and created again if the server rejects its update. */
    boolean forces(JsonNode object);

    /** Returns whether an object is deleted once the manifests no longer have it. */
    boolean prunes(JsonNode object);

    /** Returns the objects in groups, each of which must be healthy before the next is applied. */
    List<Wave> waves(List<Manifest> manifests, List<Manifest> pruned);

    /** Returns the JSON pointers of the fields that keep their live values. */
    List<String> keptFields(JsonNode object);

    /**
     * @param pruned are deleted before the others are applied
     */
    record Wave(List<Manifest> pruned, List<Manifest> applied) {}

    /** The rules of a Flux Kustomization. */
    record Flux(boolean prune, boolean force) implements SyncPolicy {

        private static String setting(JsonNode object, String name) {
            var key = "kustomize.toolkit.fluxcd.io/" + name;
            return (Json.text(object, "metadata", "annotations", key)
                            + Json.text(object, "metadata", "labels", key))
                    .toLowerCase(Locale.ROOT);
        }

        @Override
        public String manager() {
            return "kustomize-controller";
        }

        @Override
        public Method method(JsonNode object) {
            if (setting(object, "reconcile").equals("disabled")
                    || setting(object, "ssa").equals("ignore")) {
                return Method.SKIP;
            }
            return setting(object, "ssa").equals("ifnotpresent")
                    ? Method.CREATE_IF_ABSENT
                    : Method.SERVER_SIDE_APPLY;
        }

        @Override
        public boolean forces(JsonNode object) {
            return force || setting(object, "force").equals("enabled");
        }

        @Override
        public boolean prunes(JsonNode object) {
            return prune
                    && !setting(object, "prune").equals("disabled")
                    && method(object) != Method.SKIP;
        }

        @Override
        public List<Wave> waves(List<Manifest> manifests, List<Manifest> pruned) {
            return List.of(new Wave(List.of(), manifests), new Wave(pruned, List.of()));
        }

        @Override
        public List<String> keptFields(JsonNode object) {
            return List.of();
        }
    }

    /**
     * The rules of an Argo CD Application.
     *
     * @param options its {@code syncOptions}, such as {@code ServerSideApply=true}
     * @param ignored its {@code ignoreDifferences}
     */
    record ArgoCd(Removal removal, List<String> options, JsonNode ignored) implements SyncPolicy {
        /** What becomes of the objects that the manifests no longer have. */
        public enum Removal {
            NONE,
            PRUNE,
            /** The Application itself is deleted, which has other exceptions than pruning. */
            CASCADE
        }

        public static final String HOOK = "argocd.argoproj.io/hook";
        private static final List<String> PHASES = List.of("PreSync", "Sync", "PostSync");
        private static final Map<String, String> HELM_NAMES =
                Map.of(
                        "pre-install",
                        "PreSync",
                        "pre-upgrade",
                        "PreSync",
                        "post-install",
                        "PostSync",
                        "post-upgrade",
                        "PostSync",
                        "before-hook-creation",
                        "BeforeHookCreation",
                        "hook-succeeded",
                        "HookSucceeded",
                        "hook-failed",
                        "HookFailed");

        private static List<String> annotation(JsonNode object, String key) {
            return Stream.of(Json.text(object, "metadata", "annotations", key).split(",", -1))
                    .map(String::strip)
                    .filter(each -> !each.isEmpty())
                    .map(each -> HELM_NAMES.getOrDefault(each, each))
                    .toList();
        }

        private static List<String> hookTypes(JsonNode object) {
            return Stream.of(HOOK, "helm.sh/hook")
                    .map(key -> annotation(object, key))
                    .filter(each -> !each.isEmpty() && !each.contains("crd-install"))
                    .findFirst()
                    .orElse(List.of());
        }

        private static List<String> phases(JsonNode object) {
            return hookTypes(object).isEmpty()
                    ? List.of("Sync")
                    : PHASES.stream().filter(hookTypes(object)::contains).toList();
        }

        private static int wave(JsonNode object) {
            return Stream.of("argocd.argoproj.io/sync-wave", "helm.sh/hook-weight")
                    .flatMap(key -> annotation(object, key).stream())
                    .filter(each -> each.matches("[-+]?\\d{1,9}"))
                    .map(Integer::parseInt)
                    .findFirst()
                    .orElse(0);
        }

        private boolean has(JsonNode object, String option) {
            var own = annotation(object, "argocd.argoproj.io/sync-options");
            return own.contains(option + "=true")
                    || (options.contains(option + "=true") && !own.contains(option + "=false"));
        }

        @Override
        public String manager() {
            return "argocd-controller";
        }

        @Override
        public Method method(JsonNode object) {
            if (phases(object).isEmpty()) {
                return Method.SKIP;
            }
            var deletions =
                    Stream.of(HOOK + "-delete-policy", "helm.sh/hook-delete-policy")
                            .flatMap(key -> annotation(object, key).stream())
                            .toList();
            if (!hookTypes(object).isEmpty()
                    && (!deletions.equals(List.of("HookFailed"))
                            || object.path("metadata").has("generateName"))) {
                return Method.RECREATE;
            }
            if (has(object, "Replace")) {
                return forces(object)
                                && !Json.text(object, "kind").matches(ObjectRef.CRD + "|Namespace")
                        ? Method.RECREATE
                        : Method.REPLACE;
            }
            return has(object, "ServerSideApply")
                    ? Method.SERVER_SIDE_APPLY
                    : Method.CLIENT_SIDE_APPLY;
        }

        @Override
        public boolean forces(JsonNode object) {
            return has(object, "Force");
        }

        /** Argo CD does not track CRDs. */
        @Override
        public boolean prunes(JsonNode object) {
            return !Json.text(object, "kind").equals(ObjectRef.CRD)
                    && switch (removal) {
                        case NONE -> false;
                        case PRUNE -> hookTypes(object).isEmpty() && allows(object, "Prune");
                        case CASCADE ->
                                allows(object, "Delete")
                                        && !annotation(object, "helm.sh/resource-policy")
                                                .contains("keep");
                    };
        }

        /** The object's own value of the option comes before the Application's. */
        private boolean allows(JsonNode object, String option) {
            return Stream.concat(
                            annotation(object, "argocd.argoproj.io/sync-options").stream(),
                            options.stream())
                    .filter(each -> each.startsWith(option + "="))
                    .limit(1)
                    .noneMatch(each -> each.endsWith("=false") || each.endsWith("=confirm"));
        }

        @Override
        public List<Wave> waves(List<Manifest> manifests, List<Manifest> pruned) {
            var waves = new ArrayList<Wave>();
            for (var phase : PHASES) {
                var byNumber = new TreeMap<Integer, Wave>();
                Function<Manifest, Wave> waveOf =
                        each ->
                                byNumber.computeIfAbsent(
                                        wave(each.object()),
                                        any -> new Wave(new ArrayList<>(), new ArrayList<>()));
                manifests.stream()
                        .filter(each -> phases(each.object()).contains(phase))
                        .forEach(each -> waveOf.apply(each).applied.add(each));
                if (phase.equals("Sync")) {
                    var last = new Wave(new ArrayList<>(), List.of());
                    pruned.forEach(each ->
                            (has(each.object(), "PruneLast") ? last : waveOf.apply(each))
                                    .pruned.add(each));
                    byNumber.put(Integer.MAX_VALUE, last);
                }
                waves.addAll(byNumber.values());
            }
            return waves;
        }

        /** Of jq's expressions, only a path of names is understood. */
        @Override
        public List<String> keptFields(JsonNode object) {
            var ref = ObjectRef.of(object);
            return ignored.valueStream()
                    .filter(each ->
                            options.contains("RespectIgnoreDifferences=true")
                                    && List.of("*", ref.kind()).contains(Json.text(each, "kind"))
                                    && List.of("*", ref.group()).contains(Json.text(each, "group"))
                                    && List.of("", ref.name()).contains(Json.text(each, "name")))
                    .flatMap(each ->
                            Stream.concat(
                                    Json.strings(each.path("jsonPointers")).stream(),
                                    Json.strings(each.path("jqPathExpressions")).stream()
                                            .filter(path -> path.matches("(\\.\\w+)+"))
                                            .map(path -> path.replace('.', '/'))))
                    .filter(each -> each.startsWith("/"))
                    .toList();
        }
    }
}
