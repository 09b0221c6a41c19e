package dev.kaptan.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.FreePort;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Rehearses pull requests to repositories of Flux and Argo CD. */
class RehearseGitOpsIT extends RehearseFixture {

    private static final String CLAIM =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: "%s", annotations: {%s}}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            """;

    private static final String BY_VALUE =
            CLAIM.formatted("{{ .Values.claim | default `lost` }}", "");

    private static final String JOB =
            """
            apiVersion: batch/v1
            kind: Job
            metadata: {name: %s, annotations: {%s}}
            spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "app:%s"}]}}}
            ---
            """;

    private static final String KUSTOMIZATION =
            """
            apiVersion: kustomize.toolkit.fluxcd.io/v1
            kind: Kustomization
            metadata: {name: %1$s, namespace: flux-system}
            spec:
              path: ./%1$s
              prune: true
              targetNamespace: shop
              sourceRef: {kind: GitRepository, name: flux-system}
              postBuild: {substitute: {CLAIM: %2$s}}
            ---
            """;

    private static final String HELM_RELEASE =
            """
            apiVersion: helm.toolkit.fluxcd.io/v2
            kind: HelmRelease
            metadata: {name: %s}
            spec:
              chart: {spec: {%s}}
              values: {%s}
            ---
            """;

    private static final String OWN_CHART =
            "chart: ./chart, sourceRef: {kind: GitRepository, name: flux-system}";

    private static final String WITH_VALUES =
            """
            apiVersion: source.toolkit.fluxcd.io/v1
            kind: GitRepository
            metadata: {name: flux-system}
            spec: {url: "https://example.org/repo.git", ref: {branch: main}}
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: settings, labels: {a: b}}
            stringData: {values.yaml: "%s"}
            ---
            apiVersion: helm.toolkit.fluxcd.io/v2
            kind: HelmRelease
            metadata: {name: web}
            spec:
              interval: 1m
              chart: {spec: {chart: ./chart, sourceRef: {kind: GitRepository, name: flux-system}}}
              valuesFrom: [{kind: Secret, name: settings}]
            """;
    private static final String APPLICATION =
            """
            apiVersion: argoproj.io/v1alpha1
            kind: Application
            metadata: {name: %s, namespace: argocd}
            spec:
              destination: {namespace: shop}
              syncPolicy: {automated: {prune: true}}
              source: {repoURL: "https://example.org/repo.git", targetRevision: HEAD, %s}
            ---
            """;

    private ExternalCommand.Result rehearseChanges() {
        return rehearse("--since=HEAD", work.resolve("repo").toString());
    }

    private void writeFlux(int version, int port) throws IOException {
        file(
                "repo/cluster/apps.yaml",
                KUSTOMIZATION.formatted("apps", "data-" + version)
                        + KUSTOMIZATION.formatted("plain", "none"));
        file(
                "repo/apps/releases.yaml",
                HELM_RELEASE.formatted("db", OWN_CHART, "claim: '${CLAIM}', tag: 1")
                        + HELM_RELEASE.formatted("web", OWN_CHART, "claim: web, tag: " + version)
                        + HELM_RELEASE.formatted("same", OWN_CHART, "claim: same, tag: 1")
                        + (version == 1
                                ? HELM_RELEASE.formatted("gone", OWN_CHART, "claim: gone, tag: 1")
                                : "")
                        + HELM_RELEASE.formatted(
                                "far",
                                "chart: far, version: %d.0.0, sourceRef: {kind: HelmRepository, name: far}"
                                        .formatted(version),
                                "")
                        + "{apiVersion: source.toolkit.fluxcd.io/v1, kind: HelmRepository, metadata: {name: far}, spec: {url: 'http://127.0.0.1:%d'}}"
                                .formatted(port));
        file(
                "repo/plain/app.yaml",
                JOB.formatted("forced", "kustomize.toolkit.fluxcd.io/force: enabled", version)
                        + (version == 1
                                ? CLAIM.formatted("pruned", "")
                                        + CLAIM.formatted(
                                                "kept",
                                                "kustomize.toolkit.fluxcd.io/prune: disabled")
                                : ""));
        file("repo/helmfile.yaml", "releases: [{version: %d}]".formatted(version));
    }

    @Test
    @Tag("nightly")
    void aReleaseThatLosesAllItsValuesGetsTheDefaults() throws IOException {
        chart("repo/chart", 1, CLAIM.formatted("{{ .Values.claim | default `data` }}", ""));
        file("repo/cluster/apps.yaml", KUSTOMIZATION.formatted("apps", "none"));
        file("repo/apps/releases.yaml", HELM_RELEASE.formatted("db", OWN_CHART, "claim: own"));
        commit("repo");
        file("repo/apps/releases.yaml", HELM_RELEASE.formatted("db", OWN_CHART, ""));

        assertThat(findings(rehearseChanges()))
                .containsExactly("deleted PersistentVolumeClaim/own of HelmRelease/shop/db");
    }

    @Test
    void eachChangedReleaseOfFluxIsRehearsedAndOneThatFailsStopsNoOther() throws IOException {
        int port = FreePort.any();
        chart(
                "repo/chart",
                1,
                CLAIM.formatted("{{ .Values.claim }}", "")
                        + WEB.formatted("{{ .Values.tag }}", ""));
        file("repo/plain/notes.yaml", "no: manifest");
        file("repo/.sourceignore", "notes.yaml");
        writeFlux(1, port);
        commit("repo");
        assertThat(rehearseChanges().orThrow()).startsWith("nothing to rehearse");
        writeFlux(2, port);

        var result = rehearseChanges();

        assertThat(findings(result))
                .containsExactlyInAnyOrder(
                        "deleted PersistentVolumeClaim/data-1 of HelmRelease/shop/db",
                        "deleted PersistentVolumeClaim/gone of the removal of"
                                + " HelmRelease/shop/gone",
                        "deleted PersistentVolumeClaim/pruned of Kustomization/flux-system/plain");
        assertThat(result.output())
                .contains(
                        "HelmRelease/shop/far: cannot fetch the chart far 2.0.0",
                        "Helmfile is not supported: helmfile.yaml",
                        "left out 2")
                .doesNotContain("shop/same");
    }

    /** Each change is to the only release. None has a finding, and none may pass. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    tag: 1          | tag: [1                       | are no YAML mapping
                    name: settings} | name: settings, valuesKey: a} | has no key a
                    branch: main    | branch: next                  | URL or branch
                    interval: 1m    | kubeConfig: {}                | does not apply
                    """)
    void aChangeThatCannotBeRehearsedIsLeftOut(String from, String to, String reason)
            throws IOException {
        chart("repo/chart", 1, WEB.formatted("{{ .Values.tag }}", ""));
        var text = WITH_VALUES.formatted("tag: 1");
        file("repo/all.yaml", text);
        commit("repo");
        file("repo/all.yaml", text.replace(from, to));

        var result = rehearseChanges();

        assertThat(result.output()).contains(reason, "left out 1");
        assertThat(result.exitCode()).isEqualTo(1);
    }

    @Test
    void aValueFromASecretIsRedactedInOtherObjects() throws IOException {
        chart("repo/chart", 1, JOB.formatted("migrate", "", "{{ .Values.tag }}"));
        file("repo/all.yaml", WITH_VALUES.formatted("tag: first-password"));
        commit("repo");
        file("repo/all.yaml", WITH_VALUES.formatted("tag: second-password"));

        assertThat(rehearseChanges().all())
                .contains("rejected Job/migrate", "(redacted)")
                .doesNotContain("-password");
    }

    @Test
    @Tag("nightly")
    void aParentThatDoesNotBuildStopsNoneOfItsChildren() throws IOException {
        file("repo/root.yaml", KUSTOMIZATION.formatted("apps", "none"));
        file(
                "repo/apps/far/kustomization.yaml",
                "resources: ['http://127.0.0.1:%d/a.yaml']".formatted(FreePort.any()));
        file("repo/apps/plain.yaml", KUSTOMIZATION.formatted("plain", "none"));
        file("repo/plain/app.yaml", CLAIM.formatted("old", ""));
        commit("repo");
        file("repo/plain/app.yaml", CLAIM.formatted("new", ""));

        var result = rehearseChanges();

        assertThat(findings(result))
                .containsExactly(
                        "deleted PersistentVolumeClaim/old of Kustomization/flux-system/plain");
        assertThat(result.output())
                .contains(
                        "Kustomization/flux-system/apps does not build, so its patches",
                        "left out 0");
    }

    @Test
    @Tag("nightly")
    void argoCdIgnoresValuesFilesAndARunningVersionHasWhatItsHooksNeed() throws IOException {
        var app =
                JOB.formatted("migrate", "argocd.argoproj.io/hook: PreSync", 1)
                                .replace("restartPolicy", "serviceAccountName: own, restartPolicy")
                        + "{apiVersion: v1, kind: ServiceAccount, metadata: {name: own}}\n---\n";
        file("repo/root.yaml", APPLICATION.formatted("app", "path: app"));
        file("repo/app/values.yaml", "replicas: 1");
        file("repo/app/app.yaml", app + WEB.formatted(1, ""));
        commit("repo");
        file("repo/app/app.yaml", app + WEB.formatted(2, ""));

        assertThat(rehearseChanges().orThrow()).contains("no findings in");

        file("repo/app/values.yaml", "{apiVersion: v1, kind: Secret, metadata: {");
        assertThat(rehearseChanges().exitCode()).isOne();
    }

    private void writeArgo(int version) throws IOException {
        file("repo/root.yaml", APPLICATION.formatted("root", "path: apps"));
        file(
                "repo/apps/all.yaml",
                APPLICATION.formatted("chart", "path: chart, helm: {valueFiles: [production.yaml]}")
                        + APPLICATION.formatted("waves", "path: waves"));
        file("repo/chart/production.yaml", "tag: " + version);
        file(
                "repo/waves/app.yaml",
                JOB.formatted("migrate", "argocd.argoproj.io/hook: PreSync", version)
                        + WEB.formatted(version, version == 1 ? "" : "serviceAccountName: late")
                        + (version == 1
                                ? ""
                                : "{apiVersion: v1, kind: ServiceAccount, metadata: {name: late,"
                                        + " annotations: {argocd.argoproj.io/sync-wave: '1'}}}"));
    }

    @Test
    @Tag("nightly")
    void argoCdRendersWithoutLookupAndWaitsForEachWave() throws IOException {
        chart(
                "repo/chart",
                1,
                CLAIM.formatted("data", "")
                        + JOB.formatted("hook", "helm.sh/hook: pre-upgrade", "{{ .Values.tag }}")
                        + """
                        apiVersion: v1
                        kind: Secret
                        metadata: {name: login}
                        data: {password: {{ dig "data" "password" (randAlpha 9 | b64enc) (lookup "v1" "Secret" "shop" "login") }} }
                        """);
        writeArgo(1);
        commit("repo");
        writeArgo(2);

        assertThat(findings(rehearseChanges()))
                .containsExactly(
                        "changed-secret Secret/login of Application/argocd/chart",
                        "never-ready Deployment/web of Application/argocd/waves");
    }

    @Test
    @Tag("nightly")
    void argoCdCascadesPastPruneFalseAndReadsItsOverridesAndTheClustersKinds() throws IOException {
        var cascading =
                APPLICATION.replace(
                        "namespace: argocd",
                        "namespace: argocd, finalizers: [resources-finalizer.argocd.argoproj.io]");
        var staying =
                APPLICATION.formatted("app", "path: chart")
                        + APPLICATION.formatted("asks", "path: asks");
        file("repo/root.yaml", staying + cascading.formatted("gone", "path: gone"));
        file(
                "repo/gone/all.yaml",
                CLAIM.formatted("unpruned", "argocd.argoproj.io/sync-options: Prune=false")
                        + CLAIM.formatted("kept", "helm.sh/resource-policy: keep"));
        chart("repo/chart", 1, BY_VALUE);
        chart(
                "repo/asks",
                1,
                "{{ if .Capabilities.APIVersions.Has `policy/v1/PodDisruptionBudget` }}\n"
                        + BY_VALUE
                        + "{{ end }}");
        commit("repo");
        file("repo/root.yaml", staying);
        file(
                "repo/chart/.argocd-source-app.yaml",
                "helm: {parameters: [{name: claim, value: other}]}");
        file("repo/asks/values.yaml", "claim: other");

        assertThat(findings(rehearseChanges()))
                .containsExactlyInAnyOrder(
                        "deleted PersistentVolumeClaim/lost of Application/argocd/app",
                        "deleted PersistentVolumeClaim/lost of Application/argocd/asks",
                        "deleted PersistentVolumeClaim/unpruned of the removal of"
                                + " Application/argocd/gone");
    }

    @Test
    @Tag("nightly")
    void fluxReplacesTheDefaultValuesAndEveryUnreadFileIsLeftOut() throws IOException {
        chart("repo/chart", 1, BY_VALUE);
        file("repo/chart/values.yaml", "claim: data");
        file("repo/production.yaml", "replicas: 2");
        file(
                "repo/root.yaml",
                KUSTOMIZATION.formatted("apps", "none") + KUSTOMIZATION.formatted("plain", "own"));
        file("repo/apps/db.yaml", HELM_RELEASE.formatted("db", OWN_CHART, ""));
        file("repo/plain/app.yaml", CLAIM.formatted("${CLAIM}", ""));
        commit("repo");
        file(
                "repo/apps/db.yaml",
                HELM_RELEASE.formatted("db", OWN_CHART + ", valuesFiles: [production.yaml]", ""));
        file("repo/plain/app.yaml", CLAIM.formatted("${CLAIM}${SUFFIX}", ""));
        file("repo/.hidden/app.cue", "replicas: 2");
        file("repo/README.md", "About");

        var result = rehearseChanges();

        assertThat(findings(result))
                .containsExactly("deleted PersistentVolumeClaim/data of HelmRelease/shop/db");
        assertThat(result.output())
                .contains(
                        "(strict mode): \"SUFFIX\"",
                        "changed files: .hidden/app.cue\n",
                        "left out 2");
    }

    @Test
    @Tag("nightly")
    void noPathOutsideTheRepositoryIsRead() throws IOException {
        var outside = Path.of(file("outside/app.yaml", WEB.formatted(1, "")));
        chart("repo/chart", 1, WEB.formatted(1, ""));
        commit("repo");
        Files.createSymbolicLink(work.resolve("repo/chart/templates/link.yaml"), outside);
        file("repo/base/kustomization.yaml", "resources: [../../outside/app.yaml]");
        file(
                "repo/all.yaml",
                KUSTOMIZATION.formatted("base", "a")
                        + HELM_RELEASE.formatted("linked", OWN_CHART, "")
                        + APPLICATION.formatted("up", "path: ../outside")
                        + APPLICATION.formatted("schema", "path: schema"));
        chart("repo/schema", 1, WEB.formatted(1, ""));
        file("repo/schema/values.schema.json", "{\"$ref\": \"other.json\"}");

        var result = rehearseChanges();

        assertThat(result.exitCode()).as(result.all()).isEqualTo(1);
        assertThat(result.output().lines())
                .filteredOn(line -> line.endsWith("leads outside the repository"))
                .hasSize(4);
        assertThat(result.output()).contains("examined 0 objects");
    }
}
