package dev.kaptan.rehearsal.gitops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.tool.ManifestDocuments;
import dev.kaptan.rehearsal.tool.SourceTree;
import dev.kaptan.rehearsal.tool.ToolSettings;
import dev.kaptan.rehearsal.tool.Tools;
import dev.kaptan.rehearsal.tool.Version;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Compares what a Kustomization renders to with {@code flux build kustomization --dry-run}. {@code
 * -Dkaptan.flux.repositories=DIR,DIR} adds checkouts, into which Flux writes.
 */
@Tag("nightly")
class FluxComparisonTest {

    private static final Path TOOLS = Path.of(ExternalCommand.TOOLS);
    private static final Path FLUX = TOOLS.resolveSibling("flux/bin/flux");

    private static final String KUSTOMIZATION =
            """
            apiVersion: kustomize.toolkit.fluxcd.io/v1
            kind: Kustomization
            metadata: {name: %s, namespace: flux-system}
            spec: {prune: true, interval: 1m, sourceRef: {kind: GitRepository, name: flux-system}, %s}
            ---
            """;

    private static final Map<String, String> SPECS =
            Map.of(
                    "without-a-kustomization", "path: ./plain, targetNamespace: shop",
                    "as-it-is", "path: ./overlay",
                    "prefix-is-replaced",
                            "path: ./overlay, namePrefix: b-, nameSuffix: -c, targetNamespace:"
                                    + " other",
                    "image-is-replaced",
                            "path: ./overlay, images: [{name: app, newName: mirror/app, newTag:"
                                    + " '3'}]",
                    "patch-precedes-images",
                            """
                            path: ./overlay, patches: [{target: {kind: Deployment},
                              patch: '- {op: replace, path: /spec/template/spec/containers/0/image, value: "app:9"}'}]\
                            """,
                    "component-precedes-prefix", "path: ./overlay, components: [../component]",
                    "variables",
                            "path: ./variables, postBuild: {substitute: {HOST: \"a.b.c\\n\", EMPTY:"
                                    + " ''}}",
                    "no-variables", "path: ./variables");

    private static final Map<String, String> FILES =
            Map.of(
                    "base/kustomization.yaml", "resources: [web.yaml]",
                    "base/web.yaml",
                            """
                            apiVersion: apps/v1
                            kind: Deployment
                            metadata: {name: web}
                            spec: {template: {spec: {containers: [{name: main, image: "app:1"}]}}}
                            """,
                    "overlay/kustomization.yaml",
                            "{resources: [../base], namePrefix: a-, namespace: shop, images:"
                                    + " [{name: app, newName: own/app, newTag: '2'}]}",
                    "component/kustomization.yaml",
                            """
                            apiVersion: kustomize.config.k8s.io/v1alpha1
                            kind: Component
                            configMapGenerator: [{name: extra, literals: [a=b]}]
                            """,
                    "plain/.hidden/.map.yml",
                            "{apiVersion: v1, kind: ConfigMap, metadata: {name: hidden}}",
                    "plain/map.json",
                            "{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\":"
                                    + " {\"name\": \"json\"}}",
                    "plain/nested/kustomization.yaml", "resources: [../../base]",
                    "plain/nested/unlisted.yaml",
                            "{apiVersion: v1, kind: ConfigMap, metadata: {name: unlisted}}",
                    "variables/maps.yaml",
                            """
                            apiVersion: v1
                            kind: ConfigMap
                            metadata: {name: forms}
                            data:
                              all: x ${HOST} $HOST $${HOST} ${EMPTY:=1} ${OTHER:-2} ${HOST:2:3} ${HOST/./-} ${HOST//./-} ${HOST^^}
                            ---
                            apiVersion: v1
                            kind: ConfigMap
                            metadata: {name: script, labels: {kustomize.toolkit.fluxcd.io/substitute: disabled}}
                            data: {run: "echo ${HOST}"}
                            """);

    @TempDir private Path work;
    private Tools tools;

    @BeforeEach
    void openTools() throws IOException {
        var kubectl = TOOLS.resolve("kubectl").toString();
        tools =
                Tools.open(
                        new ToolSettings(
                                "helm", kubectl, "app", "default", List.of(), List.of(), List.of()),
                        false,
                        List.of());
        assumeThat(FLUX).as("flux is installed").exists();
    }

    @AfterEach
    void closeTools() {
        tools.close();
    }

    @TestFactory
    List<DynamicTest> rendersAsFluxDoes() throws IOException, InterruptedException {
        for (var file : FILES.entrySet()) {
            write(file.getKey(), file.getValue());
        }
        for (var spec : SPECS.entrySet()) {
            write(
                    "cluster/" + spec.getKey() + ".yaml",
                    KUSTOMIZATION.formatted(spec.getKey(), spec.getValue()));
        }
        var tests = comparisons(work);
        assertThat(tests).hasSize(SPECS.size());
        for (var checkout : System.getProperty("kaptan.flux.repositories", "").split(",", -1)) {
            if (!checkout.isEmpty()) {
                tests.addAll(comparisons(Path.of(checkout)));
            }
        }
        return tests;
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(work.resolve(name).getParent());
        Files.writeString(work.resolve(name), text);
    }

    /** A dry run reads no variables from ConfigMaps and Secrets, so neither side gets those. */
    private List<DynamicTest> comparisons(Path root) throws IOException, InterruptedException {
        var repository = new Repository(new SourceTree(root.toRealPath()), List.of(), tools);
        var tests = new ArrayList<DynamicTest>();
        for (var file : repository.deployingFiles()) {
            for (var object : repository.objectsOf(file)) {
                if (GitOpsKinds.of(ObjectRef.of(object)) == GitOpsKinds.KUSTOMIZATION
                        && object.path("spec").has("path")
                        && Files.isDirectory(
                                repository.resolve(Json.text(object, "spec", "path")))) {
                    var offline = object.deepCopy();
                    Json.ensureObject(offline, "spec", "postBuild").remove("substituteFrom");
                    Json.ensureObject(offline, "spec", "sourceRef").put("name", "this-checkout");
                    Json.ensureObject(offline, "metadata").put("namespace", "flux-system");
                    var name =
                            root.getFileName()
                                    + " "
                                    + repository.tree().nameOf(file)
                                    + " "
                                    + ObjectRef.of(object);
                    tests.add(DynamicTest.dynamicTest(name, () -> compare(repository, offline)));
                }
            }
        }
        return tests;
    }

    private void compare(Repository repository, ObjectNode kustomization)
            throws IOException, InterruptedException {
        var theirs =
                ExternalCommand.of(
                                FLUX.toString(),
                                "build",
                                "kustomization",
                                ObjectRef.of(kustomization).name(),
                                "--dry-run",
                                "--strict-substitute",
                                "--path=./" + Json.text(kustomization, "spec", "path"),
                                "--kustomization-file=" + tools.write(List.of(kustomization)))
                        .in(repository.tree().root())
                        .with(Map.of("KUBECONFIG", work.resolve("no-cluster").toString()))
                        .run(Duration.ofMinutes(1))
                        .orThrow();

        var ours =
                (Version.Synced)
                        new FluxDeclarations(repository, "", kustomization)
                                .kustomization(tools)
                                .source()
                                .resolve(tools, KubernetesRelease.DEFAULT);

        assertThat(comparable(ours.manifests()))
                .isEqualTo(comparable(ManifestDocuments.parse("flux", theirs)));
    }

    /** Leaves out Flux's own labels, and the Secrets' values, which it masks. */
    private static Map<ObjectRef, ObjectNode> comparable(List<Manifest> manifests) {
        var objects = new TreeMap<ObjectRef, ObjectNode>();
        for (var each : manifests) {
            var object = each.object().deepCopy();
            Json.ensureObject(object, "metadata", "labels")
                    .remove(
                            List.of(
                                    "kustomize.toolkit.fluxcd.io/name",
                                    "kustomize.toolkit.fluxcd.io/namespace"));
            objects.put(
                    ObjectRef.of(object),
                    each.kind().equals("Secret") ? object.retain("metadata") : object);
        }
        return objects;
    }
}
