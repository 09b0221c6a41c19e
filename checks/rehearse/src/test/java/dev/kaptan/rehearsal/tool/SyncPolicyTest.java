package dev.kaptan.rehearsal.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.rehearsal.tool.SyncPolicy.ArgoCd.Removal;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

class SyncPolicyTest {

    private static final SyncPolicy ARGO =
            new SyncPolicy.ArgoCd(Removal.PRUNE, List.of(), Json.array());
    private static final SyncPolicy FLUX = new SyncPolicy.Flux(true, false);

    private static Manifest manifest(String kind, String name, String annotations) {
        return ManifestDocuments.parse(
                        "",
                        "{apiVersion: v1, kind: %s, metadata: {name: %s, annotations: {%s}}}"
                                .formatted(
                                        kind,
                                        name,
                                        annotations
                                                .replace("@", "argocd.argoproj.io/")
                                                .replace("%", "kustomize.toolkit.fluxcd.io/")))
                .getFirst();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "Job | a: b                                                   | CLIENT_SIDE_APPLY |"
                        + " true",
                "Job | @hook: PreSync                                         | RECREATE          |"
                        + " false",
                "Job | helm.sh/hook: 'post-install, post-upgrade'             | RECREATE          |"
                        + " false",
                "Job | @hook: Sync, @hook-delete-policy: HookFailed           | CLIENT_SIDE_APPLY |"
                        + " false",
                "Pod | helm.sh/hook: test                                     | SKIP              |"
                        + " false",
                "Job | @sync-options: 'Replace=true,Force=true,Prune=false'   | RECREATE          |"
                        + " false",
                "CustomResourceDefinition | @sync-options: ServerSideApply=true | SERVER_SIDE_APPLY"
                        + " | false"
            })
    void argoCdWritesAndPrunesByAnnotations(
            String kind, String annotations, SyncPolicy.Method method, boolean pruned) {
        var object = manifest(kind, "a", annotations).object();

        assertThat(ARGO.method(object)).isEqualTo(method);
        assertThat(ARGO.prunes(object)).isEqualTo(pruned);
    }

    @ParameterizedTest
    @CsvSource({
        "CASCADE, '', '@sync-options: Prune=false', true",
        "CASCADE, '', '@hook: PreSync', true",
        "CASCADE, '', '@sync-options: Delete=false', false",
        "CASCADE, '', 'helm.sh/resource-policy: keep', false",
        "CASCADE, Delete=false, 'a: b', false",
        "PRUNE, '', '@sync-options: Delete=false', true",
        "PRUNE, '', 'helm.sh/resource-policy: keep', true",
        "PRUNE, Prune=false, 'a: b', false",
        "PRUNE, Prune=false, '@sync-options: Prune=true', true"
    })
    void argoCdSparesOtherObjectsInACascadeThanInPruning(
            Removal removal, String option, String annotations, boolean deleted) {
        var policy = new SyncPolicy.ArgoCd(removal, List.of(option), Json.array());

        assertThat(policy.prunes(manifest("PersistentVolumeClaim", "a", annotations).object()))
                .isEqualTo(deleted);
    }

    @ParameterizedTest
    @CsvSource({
        "a: b, SERVER_SIDE_APPLY, true",
        "%prune: disabled, SERVER_SIDE_APPLY, false",
        "%ssa: IfNotPresent, CREATE_IF_ABSENT, true",
        "%reconcile: disabled, SKIP, false"
    })
    void fluxWritesAndPrunesByAnnotations(
            String annotations, SyncPolicy.Method method, boolean pruned) {
        var object = manifest("CustomResourceDefinition", "a", annotations).object();

        assertThat(FLUX.method(object)).isEqualTo(method);
        assertThat(FLUX.prunes(object)).isEqualTo(pruned);
    }

    @Test
    void argoCdOrdersByPhaseAndThenByWave() {
        var manifests =
                List.of(
                        manifest("Job", "post", "@hook: PostSync, @sync-wave: '-9'"),
                        manifest("Job", "plain", ""),
                        manifest("Job", "early", "@sync-wave: '-1'"),
                        manifest(
                                "Job",
                                "pre",
                                "helm.sh/hook: pre-upgrade, helm.sh/hook-weight: '5'"));

        assertThat(
                        ARGO.waves(
                                manifests,
                                List.of(manifest("Job", "gone", "@sync-options: PruneLast=true"))))
                .map(wave ->
                        Stream.concat(wave.pruned().stream(), wave.applied().stream())
                                .map(Manifest::name)
                                .collect(Collectors.joining()))
                .containsExactly("pre", "early", "plain", "gone", "post");
    }
}
